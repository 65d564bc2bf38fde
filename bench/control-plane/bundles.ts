/** The functions' code as it is deployed: how large each package is, and how long Node takes to import it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { awsEnvironment } from '../../local/settings.ts';
import { samples } from '../measurement.ts';
import type { World } from './world.ts';

export interface Bundle {
  /** As serverless.yml names it. */
  readonly name: string;
  /** Zipped, as little as serverless-esbuild does it for AWS, too. */
  readonly bytes: number;
  /** The module, unpacked. */
  readonly module: string;
}

/** Unpacks each below `folder`. */
export function bundles({ deployment: { code, template } }: World, folder: string): Bundle[] {
  return [...template.handlers].map(([name, handler]) => {
    const zip = code.get(`${name}.zip`);
    if (zip === undefined) throw new Error(`There is no package of ${name}.`);
    const files = unzipSync(zip.content);
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name, path)), { recursive: true });
      writeFileSync(join(folder, name, path), content);
    }
    return {
      name,
      bytes: zip.content.length,
      module: join(folder, name, `${handler.slice(0, handler.lastIndexOf('.'))}.mjs`),
    };
  });
}

interface Imported {
  readonly name: string;
  /** Milliseconds above an empty Node, one of each round. */
  readonly times: readonly number[];
}

export interface Imports {
  readonly handlers: readonly Imported[];
  /** Milliseconds, one of each round: by them the times of two machines can be compared. */
  readonly empty: readonly number[];
}

/** All of them in turns, after an empty one each round; each in a Node of its own with what it has in its environment. */
export async function imports(world: World, all: readonly Bundle[], rounds: number): Promise<Imports> {
  const measured = all.map(({ name }) => ({ name, times: [] as number[] }));
  const empty: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    empty.push(await run('', {}));
    for (const [nth, { name, module }] of all.entries()) {
      const environment = { ...(await world.configurationOf(name)).environment, ...awsEnvironment(world.settings) };
      measured[nth]?.times.push(await run(`await import(${JSON.stringify(pathToFileURL(module).href)});`, environment));
    }
  }
  const { median: nothing } = samples(empty);
  return { handlers: measured.map(({ name, times }) => ({ name, times: times.map((time) => time - nothing) })), empty };
}

/** Whatever the module keeps open does not count. */
async function run(source: string, env: Readonly<Record<string, string>>): Promise<number> {
  const begun = performance.now();
  await execa(process.execPath, ['--input-type=module', '--eval', `${source} process.exit(0);`], {
    ...{ env, extendEnv: false, stdout: 'ignore', stderr: 'inherit' },
  });
  return performance.now() - begun;
}
