// Builds the rest of the npm package after lib/launch/build.ts: the console (dist/console), the client and the recipes
// with their types, the SBOM and third-party licences. All of it is platform-independent. npm runs this before it packs
// the `files` of package.json.
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gitUrlCommit } from '../build-commit.ts';
import * as build from '../build.ts';
import { copyConsole } from './console.ts';
import { writeDeclarations } from './declarations.ts';
import { inventory } from './inventory.ts';
import { licenseNotices, withLicense } from './licenses.ts';
import { readJson, readManifest } from './read-json.ts';
import { sbom } from './sbom.ts';
import type { BuildCommit } from '@/lib/config/host';

const { root } = build;
const dist = path.join(root, 'dist');
const library = { 'client/index': 'lib/client/index.ts', 'recipes/index': 'lib/recipes/index.ts' };
const packageInputsFile = path.join(dist, 'package-inputs.json');

const readList = (file: string) => readJson(file) as string[];

async function buildContents() {
  const copied = await copyConsole(root, path.join(dist, 'console'));
  // Earlier builds in this checkout left a source map beside each bundle.
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.js.map') && name !== path.join('server', 'main.js.map'))
      rmSync(path.join(dist, name));
  rmSync(path.join(dist, 'client'), { recursive: true, force: true });
  // Both share one copy of each class, so that `instanceof` works across them.
  const bundled = await build.bundle(library, { splitting: true, chunkNames: 'client/[name]-[hash]' });
  writeDeclarations(root, Object.values(library), path.join(dist, 'types'));
  const inputs = [...copied, ...Object.values(bundled).flat(), ...readList(build.consoleInputsFile)];
  writeFileSync(packageInputsFile, JSON.stringify(inputs));
}

/** These are quick to write, and change with every commit. */
function describePackage(commit: BuildCommit | null) {
  const bundled = readJson(build.bundleInputsFile) as Record<string, string[]>;
  const inputs = [...readList(packageInputsFile), ...Object.values(bundled).flat()];
  const components = inventory(root, inputs).map((component) => withLicense(root, component));
  const manifest = readManifest(root);
  writeFileSync(path.join(dist, 'commit.json'), JSON.stringify(commit));
  writeFileSync(path.join(dist, 'sbom.cdx.json'), sbom(manifest, commit, components));
  writeFileSync(path.join(dist, 'LICENSES.txt'), licenseNotices(root, components));
}

async function buildPackage(commit: BuildCommit | null) {
  await build.buildBundles();
  await build.buildConsoleWithInputs({ isRequired: true });
  const outputs = ['console', 'client', 'recipes', 'types'].map((name) => path.join(dist, name));
  const sources = [...build.consoleSources, 'lib/launch/package', 'lib/launch/build.ts'];
  await build.whenStale('package', sources, [...outputs, packageInputsFile], buildContents);
  describePackage(commit);
}

/**
 * npm runs `prepack` only for `npm pack`. It runs `preprepare` both in the temporary clone of a git URL, which this
 * variable marks, and in a checkout, where the first start builds instead. A `prepare` script would cover packing and
 * git URLs, but npm would then warn about it whenever the package is installed.
 */
const { npm_lifecycle_event: step, _PACOTE_NO_PREPARE_: forGitUrl } = process.env;
if (step !== 'preprepare') await buildPackage(build.commit());
else if (forGitUrl !== undefined) await buildPackage(gitUrlCommit(forGitUrl));
