// Makes what the npm package holds besides the bundles of lib/launch/build.mjs: the console (dist/console), the client and
// the recipes with their types, and the licences of all packages whose code is in these. Nothing in it depends on a platform.
// package.json's `files` lists what is packed. npm runs this before it packs.
import path from 'node:path';
import { buildBundles, buildConsole, bundle, consoleSources, root, whenStale } from '../build.mjs';
import { copyConsole } from './console.mjs';
import { writeDeclarations } from './declarations.mjs';
import { writeLicenses } from './licenses.mjs';

const dist = path.join(root, 'dist');
const library = { 'client/index': 'lib/client/index.ts', 'recipes/index': 'lib/recipes/index.ts' };

async function buildPackage() {
  await buildBundles();
  await buildConsole();
  const outputs = ['console', 'client', 'recipes', 'types', 'LICENSES.txt'].map((name) =>
    path.join(dist, name),
  );
  await whenStale('package', [...consoleSources, 'lib/launch/package'], outputs, async () => {
    copyConsole(root, path.join(dist, 'console'));
    // One copy of each class for both, so that `instanceof` holds between them.
    await bundle(library, { splitting: true, chunkNames: 'client/[name]-[hash]' });
    writeDeclarations(root, Object.values(library), path.join(dist, 'types'));
    writeLicenses(root, path.join(dist, 'LICENSES.txt'));
  });
}

/**
 * npm runs `prepack` for `npm pack` alone, and `preprepare` in each folder where it installs packages: for a git URL in a
 * copy that it then packs, which this variable marks, and else in a checkout, where the first start builds. A script
 * `prepare` would do for both, but npm then warns whoever installs the package of a script that it never runs there.
 */
const { npm_lifecycle_event: step, _PACOTE_NO_PREPARE_: forGitUrl } = process.env;
if (step !== 'preprepare' || forGitUrl !== undefined) await buildPackage();
