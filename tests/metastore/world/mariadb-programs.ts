/**
 * MariaDB's programs out of Debian's packages, unpacked into the cache: installed, they would start a database of the machine's own.
 * libfaketime comes along, for a replica whose clock is wrong, and strace, for a disk that stands still.
 */
import { hash } from 'node:crypto';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { ensureFolder } from '../../../local/setup/folder.ts';
import { settingsForSlot } from '../../../local/settings.ts';

/** What a Debian base lacks of what the programs are linked with, too. */
const PACKAGES = [
  'mariadb-server-core',
  'mariadb-client-core',
  'libaio1',
  'liburing2',
  'libfaketime',
  'strace',
  'libunwind8',
];

export interface MariadbPrograms {
  readonly server: string;
  readonly install: string;
  /** Where they find what they were not installed with. */
  readonly layout: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly fakeTime: string;
  readonly strace: string;
}

async function unpack(aside: string): Promise<void> {
  const packages = join(aside, 'packages');
  mkdirSync(packages);
  // Else the lists may be older than what the archive still has.
  await execa('apt-get', ['-q', 'update'], { cwd: packages });
  await execa('apt-get', ['-q', 'download', ...PACKAGES], { cwd: packages });
  for (const file of readdirSync(packages)) await execa('dpkg', ['-x', join(packages, file), aside]);
}

export async function mariadbPrograms(): Promise<MariadbPrograms> {
  const folder = join(settingsForSlot(0).cacheDir, `mariadb-programs-${hash('sha256', PACKAGES.join()).slice(0, 12)}`);
  await ensureFolder(folder, unpack);
  const usr = join(folder, 'usr');
  const libraries = join(usr, 'lib', 'x86_64-linux-gnu');
  return {
    server: join(usr, 'sbin', 'mariadbd'),
    install: join(usr, 'bin', 'mariadb-install-db'),
    layout: [`--basedir=${usr}`, `--lc-messages-dir=${join(usr, 'share', 'mysql')}`],
    env: { LD_LIBRARY_PATH: libraries },
    strace: join(usr, 'bin', 'strace'),
    fakeTime: join(libraries, 'faketime', 'libfaketime.so.1'),
  };
}
