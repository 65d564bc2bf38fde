/**
 * `npm run check`: everything that can be said of the code and the template without running them. What is wrong is shown
 * only where something is.
 */
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { eachAtOnce } from '../functions/common/lambda/at-once.ts';
import { ensureActionlint, ensureCheckov } from './setup/checkers.ts';
import { ensurePython } from './setup/python.ts';
import type { LocalSettings } from './settings.ts';
import { say, tally } from './report.ts';
import { CouldNotAsk, isUrgent, knownHoles } from './packages/audit.ts';
import { licencesRefused } from './packages/licences.ts';
import { handedOn, readLocked } from './packages/locked.ts';
import { comparePrivileges } from './privilege/compare.ts';
import { readAwsActions } from './privilege/narrow.ts';
import { templateSchema } from './privilege/template.ts';
import { packageVariant } from './stack/package/template.ts';
import { LINTED, REGIONAL, VARIANT_STAGE } from './stack/package/variants.ts';
import { compareWithPackage } from './stack/package/compare.ts';
import { tooLarge } from './stack/package/sizes.ts';
import { readState } from './stack/package/template.ts';

interface Check {
  readonly name: string;
  /** What is wrong, or undefined. It throws CouldNotAsk where that cannot be said here. */
  readonly run: () => Promise<string | undefined>;
}

const TEMPLATE = '.serverless/cloudformation-template-update-stack.json';
const WORKFLOWS = '.github/workflows';
/**
 * W3005: the Serverless Framework writes a DependsOn beside the GetAtt of each function's role; harmless.
 * W8003: it puts parameters in before CloudFormation sees them, so a condition on one is constant by then.
 */
const LINT = ['--ignore-checks', 'W3005,W8003'];
/** A stage of AWS; the packaged template is looked at, not deployed. */
const STAGE = 'dev';

/** AWS's list of actions and their resources, which cfn-lint carries. */
async function awsActions(python: string): Promise<string> {
  const where = 'import cfnlint.data.AdditionalSpecs as specs; print(specs.__path__[0])';
  const { stdout } = await execa(python, ['-c', where]);
  return join(stdout.trim(), 'Policies.json');
}

export async function check(settings: LocalSettings): Promise<boolean> {
  const python = await ensurePython(settings, say);
  const cfnLint = join(dirname(python), 'cfn-lint');
  const variantsFolder = join(settings.stateDir, 'variants');
  const variantFile = (name: string) => join(variantsFolder, `${name.replaceAll(/[^a-zA-Z]+/g, '-')}.json`);
  const variantFiles = LINTED.map(([name]) => variantFile(name));
  const definitions = readdirSync(join(settings.root, 'statemachines')).filter((file) => file.endsWith('.asl.json'));
  const workflows = readdirSync(join(settings.root, WORKFLOWS)).map((file) => join(WORKFLOWS, file));
  const locked = readLocked(settings.root);
  const bundled = handedOn(settings.root, locked);
  const run = async (program: string, args: readonly string[]): Promise<string | undefined> => {
    const { exitCode, all } = await execa(program, args, { cwd: settings.root, reject: false, all: true });
    return exitCode === 0 ? undefined : `${program} ${args.join(' ')}\n${all}`;
  };
  const command = (name: string, program: string, ...args: string[]): Check => ({
    name,
    run: () => run(program, args),
  });
  const lint = (templates: readonly string[], regions: readonly string[]) =>
    run(cfnLint, ['--template', ...templates, ...LINT, '--regions', ...regions]);
  /** In every region that offers what is in them: that takes three times as long. */
  const lintEverywhere = async (templates: readonly string[]): Promise<string | undefined> => {
    const { stdout: regions } = await execa(python, ['local/setup/regions.py', ...templates], { cwd: settings.root });
    return lint(templates, regions.split('\n'));
  };
  // In both the longest come first, so that no core is left alone with one at the end.
  const ofSources: Check[] = [
    command('lint', 'eslint', '.', '--max-warnings', '0'),
    {
      name: `serverless package of ${LINTED.length} deployments with other parameters`,
      run: async () => {
        rmSync(variantsFolder, { recursive: true, force: true });
        mkdirSync(variantsFolder, { recursive: true });
        for (const [name, params] of LINTED) {
          const template = await packageVariant(settings, { stage: VARIANT_STAGE, params });
          writeFileSync(variantFile(name), template);
        }
        return undefined;
      },
    },
    command('serverless package', 'serverless', 'package', '--stage', STAGE),
    command('type check', 'tsc', '--noEmit'),
    command('type check of the console', 'tsc', '--noEmit', '--project', 'console'),
    command('format', 'prettier', '--check', '--log-level', 'warn', '.'),
    command('OpenAPI document is up to date', 'node', 'local/main.ts', 'openapi', '--check'),
    command('tables in documents are up to date', 'node', 'local/main.ts', 'tables', '--check'),
    ...definitions.map((file) =>
      command(`asl-validator ${file}`, 'asl-validator', '--json-path', `statemachines/${file}`),
    ),
    {
      name: 'actionlint',
      // Without the linters of scripts that it takes where a machine has them: it has to say the same everywhere.
      run: async () => run(await ensureActionlint(settings, say), ['-shellcheck=', '-pyflakes=', ...workflows]),
    },
    {
      name: 'licences of locked packages',
      run: () => {
        const refused = licencesRefused(locked, bundled);
        return Promise.resolve(refused.length === 0 ? undefined : refused.join('\n'));
      },
    },
    {
      name: 'known holes in locked packages',
      run: async () => {
        const holes = await knownHoles(settings.root);
        const urgent = holes.filter((hole) => isUrgent(hole, bundled));
        const others = holes.length - urgent.length;
        if (others > 0) say(`       ${others} less urgent: npm audit shows them`);
        const lines = urgent.map(({ name, severity, title, url }) => `${name}: ${title} (${severity}) ${url}`);
        return lines.length === 0 ? undefined : lines.join('\n');
      },
    },
  ];
  const regional = [TEMPLATE, ...REGIONAL.map(variantFile)];
  const ofPackages: Check[] = [
    ...regional.map((file) => ({
      name: `cfn-lint of ${basename(file)} in all regions`,
      run: () => lintEverywhere([file]),
    })),
    {
      name: 'checkov of all deployments',
      run: async () =>
        run(await ensureCheckov(settings, say), [
          ...['--config-file', '.checkov.yaml'],
          ...[TEMPLATE, ...variantFiles].flatMap((file) => ['--file', file]),
        ]),
    },
    {
      name: 'cfn-lint of the other deployments',
      run: () =>
        lint(
          variantFiles.filter((file) => !regional.includes(file)),
          [settings.region],
        ),
    },
    {
      name: 'local mode deploys the packaged functions',
      run: async () => {
        const differences = await compareWithPackage(settings);
        return differences.length === 0 ? undefined : differences.join('\n');
      },
    },
    {
      name: 'packages of functions are small',
      run: () => {
        const folder = join(settings.root, '.serverless');
        const { handlers } = readState(readFileSync(join(folder, 'serverless-state.json'), 'utf8'));
        const large = tooLarge(folder, handlers.keys());
        return Promise.resolve(large.length === 0 ? undefined : large.join('\n'));
      },
    },
    {
      name: 'roles allow what is called, and no more',
      run: async () => {
        const template = templateSchema.parse(JSON.parse(readFileSync(join(settings.root, TEMPLATE), 'utf8')));
        const aws = await awsActions(python);
        const differences = comparePrivileges(settings.root, { template, stage: STAGE }, (asked) =>
          readAwsActions(aws, asked),
        );
        return differences.length === 0 ? undefined : differences.join('\n');
      },
    },
  ];
  const held = [...(await sideBySide(ofSources)), ...(await sideBySide(ofPackages))];
  const passed = held.filter(Boolean).length;
  return tally({ passed, failed: held.length - passed });
}

/** Each takes one core, and up to some GiB. */
const MOST_AT_ONCE = 4;

/** Says of each how it went. Resolves to whether they held, without those of which that cannot be said here. */
async function sideBySide(checks: readonly Check[]): Promise<boolean[]> {
  const held: boolean[] = [];
  await eachAtOnce(checks, Math.min(MOST_AT_ONCE, availableParallelism()), async ({ name, run }) => {
    const wrong = await run().catch((error: unknown) => (error instanceof CouldNotAsk ? error : String(error)));
    if (wrong instanceof CouldNotAsk) {
      say(`UNSURE ${name}: ${wrong.message}`);
      return;
    }
    held.push(wrong === undefined);
    say(wrong === undefined ? `ok     ${name}` : `FAILED ${name}\n${wrong}\n`);
  });
  return held;
}
