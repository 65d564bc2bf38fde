/**
 * docs/deploy-aws.md, typed into one shell as it stands there, against the emulator: from an empty account to a deployment that the command
 * `redkite` finds, and another Kafka password for it. The last step needs a cluster: tests/e2e/create.test.ts.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ACMClient, ListCertificatesCommand } from '@aws-sdk/client-acm';
import { CloudFormationClient, DescribeStacksCommand } from '@aws-sdk/client-cloudformation';
import {
  CreateServiceCommand,
  DeleteServiceCommand,
  ECSClient,
  RegisterTaskDefinitionCommand,
} from '@aws-sdk/client-ecs';
import { KafkaClient, ListClustersV2Command } from '@aws-sdk/client-kafka';
import { GetFunctionConfigurationCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { execa } from 'execa';
import { clusterSpecSchema } from '../../../../functions/common/cluster/spec.ts';
import { serviceName } from '../../../../functions/common/cluster/names.ts';
import { planRoles, profileOf } from '../../../../functions/common/releases/plan.ts';
import { roleTaskDefinition } from '../../../../functions/launch-services/task-definition.ts';
import { startEmulator, stopEmulator } from '../../../../local/emulator/emulator.ts';
import { awsEnvironment, settingsForSlot, type LocalSettings } from '../../../../local/settings.ts';
import { ensureAwsCli } from '../../../../local/setup/python.ts';
import { awsClient, localApiUrl } from '../../../../local/stack/aws.ts';
import { messagesUser } from '../../../../local/stack/deploy.ts';
import { commandsOf, readDocument } from '../../../fixtures/document.ts';
import { copyProduct, PRODUCT, settingsOfCopy } from '../../../fixtures/product-copy.ts';

const GUIDE = readDocument('docs/deploy-aws.md');
/** Half a minute a deployment alone, and much longer beside other tests. */
const TYPED_MS = 20 * 60_000;

/** What is typed and cannot be done as it stands, what is done in its place, and why. */
const IN_ITS_PLACE: readonly (readonly [command: string, instead: string, why: string])[] = [
  [
    'npm install',
    ':',
    'whoever runs tests has the packages: every other `npm` command installs them (local/launch.mjs)',
  ],
  ['npm link', 'ln -s "$PWD/dist/redkite.cjs" "$BIN/redkite"', 'it would put the command into the npm of this machine'],
  ['aws service-quotas request-service-quota-increase', ':', 'the emulator has no quotas, and only AWS gives more'],
];

/** What people do between the commands, by the words that ask them to. */
const BY_HAND: readonly (readonly [asks: string, why: string])[] = [
  ['Make that CNAME', 'the emulator looks at no DNS: each certificate is issued at once'],
  ['Follow the link in the mail', 'the emulator sends no mail'],
  ['One record for all clusters', 'no public name leads to the emulator'],
];

let settings: LocalSettings;
let env: Readonly<Record<string, string>>;

beforeAll(async () => {
  const python = process.env['REDKITE_PYTHON'];
  if (python === undefined) throw new Error('REDKITE_PYTHON must name the Python that has MiniStack.');
  const more = ['package-lock.json', 'tsconfig.json', 'cli', 'docs', 'functions', 'local', 'scale'];
  const root = copyProduct('guide', { more, functions: ['functions/list-clusters'] });
  settings = await settingsOfCopy(root);
  await startEmulator(settings, { python });
  const bin = join(root, 'bin');
  mkdirSync(bin);
  // A newcomer has the Node of the machine, not the one that the tests run in.
  const path = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => !folder.startsWith(PRODUCT));
  const aws = await ensureAwsCli(settingsForSlot(0), () => undefined);
  env = {
    ...awsEnvironment(settings),
    ...{ PATH: [bin, aws, ...path].join(delimiter), BIN: bin, CI: '1' },
    NODE_OPTIONS: `--require=${leadApisHere(root)}`,
  };
}, TYPED_MS);
afterAll(async () => {
  await stopEmulator(settings);
  rmSync(settings.root, { recursive: true, force: true });
});

const API = /^https:\/\/(\w+)\.execute-api\.[a-z0-9-]+\.amazonaws\.com/;

/** The stack says where its API is on AWS; the emulator has it on loopback. The answer is a script that sends requests there. */
function leadApisHere(root: string): string {
  const file = join(root, 'lead-apis-here.cjs');
  const here = JSON.stringify(localApiUrl(settings, '$1'));
  writeFileSync(
    file,
    `const { fetch } = globalThis;
globalThis.fetch = (url, options) => fetch(String(url).replace(${String(API)}, ${here}), options);\n`,
  );
  return file;
}

/** In one shell that ends at the first command that fails; what it says names that one. */
async function type(commands: string, more: Readonly<Record<string, string>> = {}): Promise<string> {
  const typed = IN_ITS_PLACE.reduce((text, [command, instead]) => text.replace(command, () => instead), commands);
  const { exitCode, all } = await execa('bash', ['-euxo', 'pipefail', '-c', typed], {
    ...{ cwd: settings.root, reject: false, all: true },
    env: { ...env, ...more },
  });
  expect([exitCode, exitCode === 0 ? '' : all]).toEqual([0, '']);
  return all;
}

/** In another shell, in which the first two steps have been repeated as far as they give names. */
async function typeLater(headings: RegExp): Promise<string> {
  const { CertificateSummaryList = [] } = await awsClient(settings, ACMClient).send(new ListCertificatesCommand({}));
  const CERTIFICATE = CertificateSummaryList[0]?.CertificateArn ?? '';
  return type(commandsOf(GUIDE, headings), { REDKITE_STAGE: 'prod', CERTIFICATE });
}

async function output(name: string): Promise<string | undefined> {
  const { Stacks = [] } = await awsClient(settings, CloudFormationClient).send(
    new DescribeStacksCommand({ StackName: 'redkite-prod' }),
  );
  return Stacks[0]?.Outputs?.find(({ OutputKey }) => OutputKey === name)?.OutputValue;
}

test.each([
  ...IN_ITS_PLACE.map(([words, , why]) => ({ words, why })),
  ...BY_HAND.map(([words, why]) => ({ words, why })),
])('not done here: "$words", because $why', ({ words }) => {
  expect(GUIDE).toContain(words);
});

test(
  'its first four steps lead to a deployment that the command finds',
  async () => {
    const said = await type(commandsOf(GUIDE, /^[1-4]\. /));
    expect(await output('EntryProtocols')).toBe('HTTPS and gRPC on 443, to which port 80 redirects');
    expect(said).toContain(await output('EntryAddress'));
    expect(said).toContain('Talking to AWS, eu-central-1, deployment prod.');
    expect(said).toContain('redkite cluster create <name>');
  },
  TYPED_MS,
);

/** As a cluster that was woken before has it. */
async function startProxy(messagesSecretArn: string): Promise<void> {
  const ecs = awsClient(settings, ECSClient);
  const spec = clusterSpecSchema.parse({ name: 'demo' });
  const role = planRoles(spec).find((plan) => plan.role === 'proxy');
  if (role === undefined) throw new Error('There is no proxy.');
  const cluster = 'redkite-prod';
  const placement = {
    ...{ stage: 'prod', ecsCluster: cluster, network: {}, executionRoleArn: 'arn:execution' },
    ...{ region: settings.region, cpuArchitecture: 'X86_64' as const },
  };
  const milvus = {
    ...{ image: 'milvus', namespaceName: 'n', bucket: 'b', brokers: [], taskRoleArn: 'arn:role', messagesSecretArn },
    objects: { address: 's3', port: '443', tls: true },
  };
  const definition = roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings: milvus });
  const { taskDefinition } = await ecs.send(new RegisterTaskDefinitionCommand(definition));
  await ecs.send(
    new CreateServiceCommand({
      cluster,
      serviceName: serviceName(spec.name, role.role),
      taskDefinition: taskDefinition?.taskDefinitionArn,
      desiredCount: 1,
      launchType: 'FARGATE',
      propagateTags: 'TASK_DEFINITION',
    }),
  );
}

test(
  'another Kafka password: new tasks get the other user, those with the old one are named, and only its password changes',
  async () => {
    const lambda = awsClient(settings, LambdaClient);
    const secretOfTasks = async () => {
      const FunctionName = 'redkite-prod-launchServices';
      const { Environment } = await lambda.send(new GetFunctionConfigurationCommand({ FunctionName }));
      return Environment?.Variables?.['MESSAGES_SECRET_ARN'] ?? '';
    };
    const prod = { ...settings, stage: 'prod' };
    const users = () => Promise.all([messagesUser(prod), messagesUser(prod, 'milvus-2')]);
    const [old, other] = await users();
    const before = await secretOfTasks();
    expect(before).toContain(':secret:AmazonMSK_redkite-prod-');
    await startProxy(before);

    const said = await typeLater(/^Another Kafka password/);
    expect(said).toMatch(/^service:demo_proxy$/m);
    expect(await secretOfTasks()).toContain(':secret:AmazonMSK_redkite-prod_2-');
    const [changed, same] = await users();
    expect(same).toEqual(other);
    expect(changed).toEqual({ username: old.username, password: expect.stringMatching(/^\w{40}$/) as string });
    expect(changed.password).not.toBe(old.password);
  },
  TYPED_MS,
);

test(
  'copies of the images go to repositories of their names',
  async () => {
    // There is no Docker here: what it is told stands in what the shell says.
    const docker = 'docker() { [ "$1" != login ] || cat > /dev/null; }\n';
    const said = await type(docker + commandsOf(GUIDE, /^How tasks reach the world/));
    const registry = `${settings.accountId}.dkr.ecr.${settings.region}.amazonaws.com`;
    for (const copy of ['milvus:v2.3.5', 'etcd:v3.6.16']) expect(said).toContain(`docker push ${registry}/${copy}\n`);
  },
  TYPED_MS,
);

test(
  'with its last commands everything is gone',
  async () => {
    // As `redkite cluster delete` does: with a cluster in it nothing is removed.
    const service = { cluster: 'redkite-prod', service: 'demo_proxy', force: true };
    await awsClient(settings, ECSClient).send(new DeleteServiceCommand(service));
    await typeLater(/^What `serverless remove` leaves/);
    await expect(output('HttpApiUrl')).rejects.toThrow('does not exist');
    const { ClusterInfoList } = await awsClient(settings, KafkaClient).send(new ListClustersV2Command({}));
    expect(ClusterInfoList).toEqual([]);
  },
  TYPED_MS,
);
