/** `npm run build:metastore`: the service as one file, for the image that AWS runs (docs/metastore.md) and the one of local mode. */
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const folder = import.meta.dirname;
/** All that `docker build` needs. */
const OUTPUT = join(folder, '..', 'dist', 'metastore');

export async function bundle(): Promise<Uint8Array> {
  const { outputFiles } = await build({
    entryPoints: [join(folder, 'main.ts')],
    bundle: true,
    write: false,
    outfile: 'metastore.mjs',
    platform: 'node',
    format: 'esm',
    target: 'node24',
    mainFields: ['module', 'main'],
    // The text stays in the heap, and twice where one letter of a comment is not ASCII.
    ...{ minifyWhitespace: true, lineLimit: 200, legalComments: 'none' },
    banner: {
      // Some dependencies are CommonJS inside and ask for node: modules with require().
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
  });
  const [file] = outputFiles;
  if (file === undefined) throw new Error('esbuild made no file of the metastore.');
  return file.contents;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await mkdir(OUTPUT, { recursive: true });
  await writeFile(join(OUTPUT, 'metastore.mjs'), await bundle());
  await copyFile(join(folder, 'Dockerfile'), join(OUTPUT, 'Dockerfile'));
  console.error('dist/metastore is complete. To make the image: docker build --tag metastore dist/metastore');
}
