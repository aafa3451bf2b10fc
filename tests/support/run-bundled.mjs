// Bundles a TypeScript entry of the tests and runs it with Node: for commands that are not vitest's.
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { buildBundles } from '../../lib/launch/build.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The console's services run in these commands as they do in vitest. */
const serverOnly = {
  name: 'server-only',
  /** @param {import('esbuild').PluginBuild} bundle */
  setup: (bundle) =>
    bundle.onResolve({ filter: /^server-only$/ }, () => ({
      path: path.join(root, 'tests/support/server-only.ts'),
    })),
};

/**
 * @param {string} entry relative to the root
 * @param {{ args?: readonly string[], plugins?: import('esbuild').Plugin[] }} options arguments are those of this process where none
 * are given
 */
export async function runBundled(entry, { args = process.argv.slice(2), plugins = [] } = {}) {
  // Several of these commands may run at once.
  const name = `${entry.replaceAll('/', '-')}-${process.pid}.mjs`;
  const outfile = path.join(root, 'tests/.tmp/bundles', name);
  await buildBundles();
  await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    packages: 'external',
    sourcemap: 'inline',
    plugins: [serverOnly, ...plugins],
    logLevel: 'warning',
    // Helpers find the checkout from where they are; bundled, that is where they stood.
    define: { 'import.meta.url': JSON.stringify(new URL('./member.ts', import.meta.url).href) },
  });
  const child = spawn(process.execPath, ['--enable-source-maps', outfile, ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  child.once('close', (code) => {
    rmSync(outfile, { force: true });
    process.exitCode = code ?? 1;
  });
}
