// Bundles a TypeScript entry point of the tests and runs it with Node. Used for commands that do not run in vitest.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin, type PluginBuild } from 'esbuild';
import { buildBundles } from '../../lib/launch/build.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The console's services run in these commands as they do in vitest. */
const serverOnly = {
  name: 'server-only',
  setup: (bundle: PluginBuild) =>
    bundle.onResolve({ filter: /^server-only$/ }, () => ({
      path: path.join(root, 'tests/support/server-only.ts'),
    })),
};

/**
 * @param entry relative to the root
 * @param options arguments are those of this process where none
 * are given
 */
export async function runBundled(
  entry: string,
  { args = process.argv.slice(2), plugins = [] }: { args?: readonly string[]; plugins?: Plugin[] } = {},
) {
  const name = entry.replaceAll('/', '-');
  // Several of these commands may run at once.
  const own = path.join(root, 'tests/.tmp/bundles', `${name}-${process.pid}.mjs`);
  // The sources do not change during a test run, so its commands share their bundle.
  const runFolder = plugins.length === 0 ? process.env.TEST_RUN_FOLDER : undefined;
  const outfile = runFolder === undefined ? own : path.join(runFolder, `${name}.mjs`);
  if (outfile === own || !existsSync(outfile)) {
    await bundle(entry, own, plugins);
    mkdirSync(path.dirname(outfile), { recursive: true });
    renameSync(own, outfile);
  }
  const child = spawn(process.execPath, ['--enable-source-maps', outfile, ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  child.once('close', (code) => {
    rmSync(own, { force: true });
    process.exitCode = code ?? 1;
  });
}

async function bundle(entry: string, outfile: string, plugins: Plugin[]) {
  await buildBundles();
  await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    packages: 'external',
    sourcemap: 'inline',
    plugins: [serverOnly, ...plugins],
    logLevel: 'warning',
    // Helpers locate the checkout relative to their own file, so the bundle must use their original location.
    define: { 'import.meta.url': JSON.stringify(new URL('./member.ts', import.meta.url).href) },
  });
}
