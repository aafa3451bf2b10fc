import { chown, mkdir } from 'node:fs/promises';
import path from 'node:path';
import { alone } from '@/lib/launch/build-lock';
import manifest from '@/package.json';
import { type ChildOptions, runToEnd } from './child';
import { root } from './member';

/** Zoodeck as npm packs and installs it, run by a user without write permission on the installation folder. */

/** Variables that npm and vitest set for these tests must not reach the processes that the tests start. */
const testsOwn = /^(NODE_ENV|NODE_OPTIONS|INIT_CWD|VITEST|XDG_|ZOODECK|npm_(?!config_))/;
export const userEnv = {
  ...Object.fromEntries(
    Object.keys(process.env)
      .filter((name) => testsOwn.test(name))
      .map((name) => [name, undefined]),
  ),
  NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS ?? process.env.NODE_EXTRA_CA_CERTS,
};

export function npm(folder: string, ...args: string[]): Promise<string> {
  return runToEnd('npm', args, { cwd: folder, env: userEnv, timeoutMs: 1_000_000 });
}

/** Packing rewrites files in dist while another npm may be reading them, so test files take turns. */
export function packingAlone<Result>(pack: () => Promise<Result>): Promise<Result> {
  return alone(path.join(root, 'node_modules/.cache/packing'), pack);
}

/** Packs this checkout and installs the package for all users, with its commands in `<folder>/bin`. */
export async function installPacked(folder: string): Promise<void> {
  await packingAlone(() => npm(root, 'pack', '--pack-destination', folder));
  const tarball = path.join(folder, `zoodeck-${manifest.version}.tgz`);
  await npm(folder, 'install', '--offline', '--global', '--prefix', folder, tarball);
  await runToEnd('chmod', ['-R', 'a-w', path.join(folder, 'lib')]);
}

const nobody = 65_534;

/**
 * Options for running commands as a user: in their own `home`, with `bin` on the PATH. Tests that run as root use the
 * user nobody.
 */
export async function userOf(home: string, bin: string): Promise<ChildOptions> {
  await mkdir(home);
  const PATH = `${bin}:${process.env.PATH}`;
  // npx would add an npm update notice to the command's output.
  const env = { ...userEnv, HOME: home, PATH, npm_config_update_notifier: 'false' };
  if (process.getuid?.() !== 0) return { cwd: home, env };
  await chown(home, nobody, nobody);
  return { cwd: home, env, user: { uid: nobody, gid: nobody } };
}
