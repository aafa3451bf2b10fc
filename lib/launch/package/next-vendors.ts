// Lists the packages that Next ships copies of. They are in no lock file, and Next removes the version from most.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Component, LockedComponent } from './inventory.ts';
import { readJson, readManifest, type Manifest } from './read-json.ts';

type WithReact = { peerDependencies: { react: string } };

const compiled = 'node_modules/next/dist/compiled/';
/** Folders that hold a part of another package. */
const partOf: Record<string, string> = { 'image-detector': 'image-size' };

/** Next's own runtimes in `next-server` are bundles too. Their source maps name the copies in them. */
function withRuntimeSources(root: string, file: string) {
  if (!file.startsWith(`${compiled}next-server/`)) return [file];
  const { sources } = readJson(root, `${file}.map`) as { sources: string[] };
  return sources
    .flatMap((source) => source.match(/dist\/compiled\/.*/) ?? [])
    .map((name) => `node_modules/next/${name}`);
}

/** Returns the folder with the copy's manifest. For a part of a package, it can be below the package's folder. */
function manifestFolder(root: string, name: string, file: string) {
  const folder = [compiled + name, path.posix.dirname(file)].find((one) =>
    existsSync(path.join(root, one, 'package.json')),
  );
  if (folder === undefined) throw new Error(`${file} has no package.json, so its licence is unknown.`);
  return folder;
}

function copyOf(next: Component, name: string, facts: Partial<Component>): Component {
  return { ref: `${next.ref}/${name}`, name, delivery: 'vendored', parent: next.ref, ...facts };
}

export function vendoredByNext(root: string, next: Component, files: readonly string[]) {
  // React's packages are released together, and only this manifest states their version.
  const { react } = (readJson(root, compiled, 'react-server-dom-turbopack/package.json') as WithReact)
    .peerDependencies;
  const copies: [folderName: string, file: string][] = files
    .flatMap((file) => withRuntimeSources(root, file))
    .filter((file) => file.startsWith(compiled) && !file.startsWith(`${compiled}next-`))
    .map((file) => [file.slice(compiled.length).replace(/^((?:@[^/]+\/)?[^/]+).*/, '$1'), file]);
  return [...new Map(copies.sort())].map(([folderName, file]) => {
    const name = partOf[folderName] ?? folderName;
    const folder = manifestFolder(root, name, file);
    const { version, license }: Partial<Manifest> = readManifest(root, folder);
    const isReact = /^react(-dom|-server-dom-\w+)?$/.test(name);
    return copyOf(next, name, { version: isReact ? react : version, license, folder });
  });
}

/** Next copies one finished script for old browsers into every build. It consists mostly of core-js. */
export function embeddedInNext(root: string, next: LockedComponent) {
  const script = readFileSync(
    path.join(root, next.folder, 'dist/build/polyfills/polyfill-nomodule.js'),
    'utf8',
  );
  const [, version, copyright] = /version:"([\d.]+)",mode:"global",copyright:"([^"]+)"/.exec(script) ?? [];
  if (version === undefined)
    throw new Error("Next's polyfill-nomodule.js does not state a version of core-js.");
  return [copyOf(next, 'core-js', { version, license: 'MIT', copyright })];
}
