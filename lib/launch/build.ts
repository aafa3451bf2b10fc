// Builds missing or stale outputs into dist/ and .next/. Staleness is based on a hash of the sources' contents, so a
// fresh clone or a touched file does not affect it. `node lib/launch/build.ts` builds everything.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { workTreeCommit } from './build-commit.ts';
import { filesBelow, fingerprintOf } from './build-fingerprint.ts';
import { takeConsoleInputs } from './build-inputs.ts';
import { alone } from './build-lock.ts';
import { keepConstants } from './keep-constants.ts';
import type { BuildFailure, BuildOptions, Metafile, Plugin } from 'esbuild';

export const root = fileURLToPath(new URL('../..', import.meta.url));
/** The folder that Next runs in. In a checkout, this is the project root. */
export const consoleRoot = path.resolve(root);
export const checkout = true;
export const start = 'npm start --';
/** A checkout rebuilds what is stale before it starts, so its build always has the commit of its work tree. */
export const commit = () => workTreeCommit(root);
const dist = path.join(root, 'dist');
export const launcherUrl = pathToFileURL(path.join(dist, 'launch', 'main.js')).href;

/** Maps each output below dist/ to its entry file. Code that several of them use is written once, to dist/shared. */
const bundles = {
  'integrity/main': 'lib/store/sqlite/integrity-main.ts',
  'launch/main': 'lib/launch/main.ts',
  'launch/archive': 'lib/launch/archive/main.ts',
  'launch/follow-parent': 'lib/launch/follow-parent.ts',
  'living/main': 'lib/launch/sample/main.ts',
  'parsers/main': 'lib/data/parser-process/main.ts',
  'recorder/archive': 'server/recorder/archive-main.ts',
  'recorder/main': 'server/recorder/main.ts',
  'snapshot/main': 'server/snapshot/main.ts',
  'server/decode-text': 'lib/base/decode-text.ts',
  'server/folder-refusal': 'server/tools/folder-refusal.ts',
  'server/recorded-history': 'server/tools/data/recorded-history.ts',
  'server/zk-data': 'server/tools/zk-data.ts',
  'server/zk-rolling': 'server/tools/zk-rolling.ts',
};
/** These are one file each, which starts faster than many shared ones. */
const singleBundles = {
  'recipes/examples': 'lib/recipes/examples/main.ts',
  'server/zk-cli': 'server/tools/zk-cli.ts',
  'server/zk-server': 'server/tools/zk-server.ts',
  'server/zk-server-command': 'server/tools/launch/command.ts',
  'server/zk-server-step': 'server/tools/launch/script-step.ts',
};
/** The tables of encodings would nearly double zkCli, which needs them only for some scripts. */
const lateDecoders: Plugin = {
  name: 'late-decoders',
  setup: (bundler) =>
    bundler.onResolve({ filter: /^@\/lib\/base\/decode-text$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { path: '../server/decode-text.js', external: true } : null,
    ),
};
/** The server is one file, which `keepConstants` needs. Only it runs with source maps. */
const serverBundle = { 'server/main': 'server/main.ts' };
/** server/transport/key-stores loads these by name when it needs them, so no other bundle includes them. */
const lateBundles = {
  'node_modules/jks-js/index': './node_modules/jks-js',
  'node_modules/node-forge/index': './node_modules/node-forge',
};

/** Bundles include their dependencies, so an installed Zoodeck needs none. The banner defines `require` for CommonJS packages. */
const bundling: BuildOptions = {
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  external: ['next'],
  // Its main file loads its parts in a way that cannot be bundled.
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  banner: {
    js: "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);",
  },
  logLevel: 'silent',
};
const bundleSources = ['lib', 'server', 'package.json', 'package-lock.json', 'tsconfig.json'];
/** Only the listed files of the launcher affect the console's build. */
const consoleFolders = readdirSync(path.join(root, 'lib')).filter((name) => name !== 'launch');
export const consoleSources = [
  'app',
  'components',
  ...consoleFolders.map((name) => `lib/${name}`),
  'lib/launch/build-static.ts',
  'lib/launch/built-base-path.ts',
  'lib/launch/sample/messages.ts',
  'public',
  'instrumentation.ts',
  'instrumentation-client.ts',
  'next.config.js',
  'postcss.config.mjs',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
];

/** Next needs these to start. If one is missing, a build or a cleanup was interrupted. */
const consoleOutputs = [
  'BUILD_ID',
  'routes-manifest.json',
  'required-server-files.json',
  'server',
  'static',
  'compressed',
  'standalone',
].map((name) => path.join(root, '.next', name));

/** An expected failure, whose message is complete advice. */
class BuildError extends Error {
  override name = 'BuildError';
}

function fingerprint(name: string, sources: readonly string[]) {
  return fingerprintOf(root, sources, stampFile(`${name}.stats`));
}

function stampFile(name: string) {
  return path.join(dist, `${name}.fingerprint`);
}

function isFresh(name: string, print: string, outputs: readonly string[]) {
  return (
    outputs.every((output) => existsSync(output)) &&
    existsSync(stampFile(name)) &&
    readFileSync(stampFile(name), 'utf8') === print
  );
}

/** Called before building, so that an interrupted build is not mistaken for a complete one. */
function unstamp(name: string) {
  rmSync(stampFile(name), { force: true });
}

function stamp(name: string, print: string) {
  mkdirSync(dist, { recursive: true });
  writeFileSync(stampFile(name), print);
}

/** Runs `work` unless its outputs exist and its sources are unchanged. */
export async function whenStale(
  name: string,
  sources: readonly string[],
  outputs: readonly string[],
  work: () => Promise<void>,
) {
  const print = fingerprint(name, sources);
  if (isFresh(name, print, outputs)) return;
  await alone(dist, async () => {
    if (isFresh(name, print, outputs)) return;
    unstamp(name);
    await work();
    stamp(name, print);
  });
}

/** These list the source files of each build, for the package's inventory (lib/launch/package/inventory.ts). */
export const bundleInputsFile = path.join(dist, 'inputs.json');
export const consoleInputsFile = path.join(root, '.next', 'inputs.json');

/** Bundles the server, its tools and the launcher, when stale. Takes about a second. */
export async function buildBundles() {
  const names = Object.keys({ ...bundles, ...singleBundles, ...serverBundle, ...lateBundles });
  const outputs = names.map((name) => path.join(dist, `${name}.js`));
  await whenStale(
    'bundles',
    bundleSources,
    [...outputs, path.join(dist, 'shared'), bundleInputsFile],
    async () => {
      const results = await Promise.all([
        // These are most of the bundles' size. Their names stay, for stack traces.
        bundle(bundles, {
          splitting: true,
          chunkNames: 'shared/[hash]',
          minifyWhitespace: true,
          lineLimit: 200,
        }),
        bundle(singleBundles, { plugins: [lateDecoders] }),
        bundle(serverBundle, { sourcemap: 'linked', sourcesContent: false }),
        bundle(lateBundles, { format: 'cjs', banner: {}, external: ['node-forge'] }),
      ]);
      const server = path.join(dist, 'server/main.js');
      writeFileSync(server, await keepConstants(readFileSync(server, 'utf8')));
      const written = Object.fromEntries(results.flatMap((result) => Object.entries(result)));
      for (const file of filesBelow(path.join(dist, 'shared')))
        if (written[`dist/shared/${path.basename(file)}`] === undefined) rmSync(file);
      writeFileSync(bundleInputsFile, JSON.stringify(written));
    },
  );
}

/** Bundles each source below dist/ under its key. Returns the files that have code in each output. */
export async function bundle(sources: Record<string, string>, options: BuildOptions = {}) {
  const result = await build({
    absWorkingDir: root,
    entryPoints: Object.entries(sources).map(([out, source]) => ({ in: source, out })),
    outdir: 'dist',
    ...bundling,
    ...options,
    metafile: true,
  }).catch((error: BuildFailure) => error);
  if (!(result instanceof Error)) {
    const used = (inputs: Metafile['outputs'][string]['inputs']) =>
      Object.keys(inputs).filter((file) => inputs[file]?.bytesInOutput !== 0);
    const outputs = Object.entries(result.metafile.outputs);
    return Object.fromEntries(outputs.map(([file, { inputs }]) => [file, used(inputs)]));
  }
  const lines = (result.errors ?? []).map(
    ({ location, text }) => `${location ? `${location.file}:${location.line}: ` : ''}${text}`,
  );
  throw new BuildError(`The build failed.\n${lines.join('\n') || result.message}`);
}

/** Shows the elapsed time: in place on a terminal, and otherwise as one line every ten seconds. */
function showProgress(label: string): (ending: string) => void {
  const startedAt = Date.now();
  const seconds = () => Math.round((Date.now() - startedAt) / 1000);
  const onTerminal = process.stdout.isTTY === true;
  process.stdout.write(onTerminal ? label : `${label}\n`);
  const timer = setInterval(
    () => process.stdout.write(onTerminal ? `\r${label} ${seconds()} s` : `  ${seconds()} s\n`),
    onTerminal ? 1000 : 10_000,
  );
  return (ending) => {
    clearInterval(timer);
    process.stdout.write(`${onTerminal ? `\r${label} ` : ''}${ending} after ${seconds()} s\n`);
  };
}

export function isConsoleBuilt() {
  return isFresh('console', fingerprint('console', consoleSources), consoleOutputs);
}

/** Builds the console with Next, when stale. `stop` aborts it. */
export async function buildConsole(stop?: AbortSignal) {
  await whenStale('console', consoleSources, consoleOutputs, async () => {
    await buildWithNext(stop);
    await finishConsole();
  });
}

/** Also lists the build's inputs, which takes too long for a start. A build without the list is stale if `isRequired`. */
export async function buildConsoleWithInputs({ isRequired }: { isRequired: boolean }) {
  const outputs = isRequired ? [...consoleOutputs, consoleInputsFile] : consoleOutputs;
  await whenStale('console', consoleSources, outputs, async () => {
    await buildWithNext(undefined, { ZOODECK_BUILD_SOURCE_MAPS: '1' });
    writeFileSync(consoleInputsFile, JSON.stringify(takeConsoleInputs(root)));
    await finishConsole();
  });
}

/** Does once what would otherwise delay the first visit after every start. */
async function finishConsole() {
  const { compressStaticFiles } = await import('./build-static.ts');
  await compressStaticFiles(path.join(root, '.next'));
}

async function buildWithNext(stop: AbortSignal | undefined, env: Record<string, string> = {}) {
  const done = showProgress('Building the console (first start, or after an update) …');
  const next = path.join(root, 'node_modules', 'next', 'dist', 'bin', 'next');
  const child = spawn(process.execPath, [next, 'build'], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env, NEXT_TELEMETRY_DISABLED: '1', NODE_ENV: 'production' },
    signal: stop,
  });
  let output = '';
  let warnings = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    warnings += text;
  });
  const code = await new Promise<number>((resolve) => {
    child.once('error', () => resolve(-1));
    child.once('close', (exitCode) => resolve(exitCode ?? -1));
  });
  done(code === 0 ? 'built' : 'stopped');
  if (stop?.aborted) throw new BuildError('Stopped while building.');
  if (code !== 0) throw new BuildError(`${output.trim()}\nThe console build failed. See the output above.`);
  process.stderr.write(warnings);
}

if (import.meta.main) {
  try {
    await buildBundles();
    await buildConsoleWithInputs({ isRequired: process.argv.includes('--with-inputs') });
  } catch (error) {
    process.stderr.write(`${error instanceof BuildError ? error.message : (error as Error).stack}\n`);
    process.exitCode = 1;
  }
}
