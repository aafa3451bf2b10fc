// Builds the rest of the npm package after lib/launch/build.mjs: the console (dist/console), the client and the recipes
// with their types, and third-party licences. All of it is platform-independent. npm runs this before it packs the
// `files` of package.json.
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
    // Both share one copy of each class, so that `instanceof` works across them.
    await bundle(library, { splitting: true, chunkNames: 'client/[name]-[hash]' });
    writeDeclarations(root, Object.values(library), path.join(dist, 'types'));
    writeLicenses(root, path.join(dist, 'LICENSES.txt'));
  });
}

/**
 * npm runs `prepack` only for `npm pack`. It runs `preprepare` both in the temporary clone of a git URL, which this
 * variable marks, and in a checkout, where the first start builds instead. A `prepare` script would cover packing and
 * git URLs, but npm would then warn about it whenever the package is installed.
 */
const { npm_lifecycle_event: step, _PACOTE_NO_PREPARE_: forGitUrl } = process.env;
if (step !== 'preprepare' || forGitUrl !== undefined) await buildPackage();
