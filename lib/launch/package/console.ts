// Copies the built console from `.next/standalone` into the package. It omits platform-specific packages, replaces
// symbolic links (npm does not pack them), and removes this checkout's absolute paths.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { isScriptOrStyle } from '../build-static.ts';
import { builtBasePath } from '../built-base-path.ts';
import { minifyScripts } from './minify.ts';

/** Next's trace includes the files of features that the console does not use. */
const unused = [
  // Resizing images.
  'sharp',
  '@img',
  'detect-libc',
  'semver',
  // The fallback fonts of next/font.
  'next/dist/server/capsize-font-metrics.json',
  // React's experimental channel.
  'next/dist/compiled/next-server/app-page-turbo-experimental.runtime.prod.js',
  // The edge runtime.
  'next/dist/compiled/edge-runtime',
  'next/dist/compiled/@edge-runtime/ponyfill',
  'next/dist/compiled/@edge-runtime/primitives',
  // Its proxy for tests, its telemetry, the download of its compiler, and the watching of sources.
  ...['@mswjs', 'conf', 'tar', 'watchpack'].map((name) => `next/dist/compiled/${name}`),
];

/** Each route has a list of traced files, and a folder of manifests that the build has merged. */
function isOnlyForBuild(file: string) {
  const folder = path.basename(path.dirname(file));
  const name = path.basename(file);
  if (name.endsWith('.nft.json') || name.endsWith('.map')) return true;
  if (name === 'route') return existsSync(`${file}.js`);
  return folder === 'page' && name.endsWith('-manifest.json') && name !== 'react-loadable-manifest.json';
}

/** The console reads the original of a script or style only to insert a base path (lib/launch/static-files.ts). */
function isServedCompressed(file: string) {
  return isScriptOrStyle(file) && !readFileSync(file).includes(builtBasePath);
}

/** Returns the copied files of other packages, by their paths in the checkout. */
export async function copyConsole(root: string, target: string) {
  const standalone = path.join(root, '.next', 'standalone');
  const modules = path.join(standalone, 'node_modules');
  const links = path.join(standalone, '.next', 'node_modules');
  const without = new Set([links, ...unused.map((name) => path.join(modules, name))]);
  const filter = (file: string) => !without.has(file) && !isOnlyForBuild(file);
  rmSync(target, { recursive: true, force: true });
  for (const name of ['.next', 'node_modules'])
    cpSync(path.join(standalone, name), path.join(target, name), { recursive: true, filter });
  for (const name of ['static', 'compressed'])
    cpSync(path.join(root, '.next', name), path.join(target, '.next', name), {
      recursive: true,
      filter: (file) => filter(file) && !isServedCompressed(file),
    });
  const copied = readdirSync(path.join(target, 'node_modules'), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(target, path.join(entry.parentPath, entry.name)).replaceAll('\\', '/'));
  replaceLinks(links, target);
  forgetFolder(root, path.join(target, '.next', 'required-server-files.json'));
  for (const folder of ['.next/server', '.next/node_modules', 'node_modules'])
    await minifyScripts(path.join(target, folder));
  return copied;
}

/** Next references each unbundled package through a link whose name ends in a hash. */
function replaceLinks(links: string, target: string) {
  for (const name of existsSync(links) ? readdirSync(links) : []) {
    const original = name.replace(/-[0-9a-f]{16}$/, '');
    const folder = path.join(target, '.next', 'node_modules', name);
    // Chunks also import single files of such a package, so it moves to the link's place.
    mkdirSync(path.dirname(folder), { recursive: true });
    renameSync(path.join(target, 'node_modules', original), folder);
  }
}

function forgetFolder(root: string, file: string) {
  const folder = root.replace(/[/\\]$/, '');
  const { config } = JSON.parse(readFileSync(file, 'utf8'), (_, value: unknown) =>
    typeof value === 'string' && value.startsWith(folder) ? undefined : value,
  ) as { config: unknown };
  writeFileSync(file, JSON.stringify({ version: 1, config }));
}
