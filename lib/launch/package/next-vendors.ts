// Lists the packages that Next ships copies of. They are in no lock file, and Next removes the version from most.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** @import { Component, LockedComponent } from './inventory.ts' */

const compiled = 'node_modules/next/dist/compiled/';
/**
 * Folders that hold a part of another package.
 * @type {Record<string, string>}
 */
const partOf = { 'image-detector': 'image-size' };

/** @param {...string} names */
const readJson = (...names) => JSON.parse(readFileSync(path.join(...names), 'utf8'));

/**
 * Next's own runtimes in `next-server` are bundles too. Their source maps name the copies in them.
 * @param {string} root
 * @param {string} file
 */
function withRuntimeSources(root, file) {
  if (!file.startsWith(`${compiled}next-server/`)) return [file];
  /** @type {{ sources: string[] }} */
  const { sources } = readJson(root, `${file}.map`);
  return sources
    .flatMap((source) => source.match(/dist\/compiled\/.*/) ?? [])
    .map((name) => `node_modules/next/${name}`);
}

/**
 * Returns the folder with the copy's manifest. For a part of a package, it can be below the package's folder.
 * @param {string} root
 * @param {string} name
 * @param {string} file
 */
function manifestFolder(root, name, file) {
  const folder = [compiled + name, path.posix.dirname(file)].find((one) =>
    existsSync(path.join(root, one, 'package.json')),
  );
  if (folder === undefined) throw new Error(`${file} has no package.json, so its licence is unknown.`);
  return folder;
}

/**
 * @param {Component} next
 * @param {string} name
 * @param {Partial<Component>} facts
 * @returns {Component}
 */
function copyOf(next, name, facts) {
  return { ref: `${next.ref}/${name}`, name, delivery: 'vendored', parent: next.ref, ...facts };
}

/**
 * @param {string} root
 * @param {Component} next
 * @param {readonly string[]} files
 */
export function vendoredByNext(root, next, files) {
  // React's packages are released together, and only this manifest states their version.
  const react = readJson(root, compiled, 'react-server-dom-turbopack/package.json').peerDependencies.react;
  /** @type {[folderName: string, file: string][]} */
  const copies = files
    .flatMap((file) => withRuntimeSources(root, file))
    .filter((file) => file.startsWith(compiled) && !file.startsWith(`${compiled}next-`))
    .map((file) => [file.slice(compiled.length).replace(/^((?:@[^/]+\/)?[^/]+).*/, '$1'), file]);
  return [...new Map(copies.sort())].map(([folderName, file]) => {
    const name = partOf[folderName] ?? folderName;
    const folder = manifestFolder(root, name, file);
    const { version, license } = readJson(root, folder, 'package.json');
    const isReact = /^react(-dom|-server-dom-\w+)?$/.test(name);
    return copyOf(next, name, { version: isReact ? react : version, license, folder });
  });
}

/**
 * Next copies one finished script for old browsers into every build. It consists mostly of core-js.
 * @param {string} root
 * @param {LockedComponent} next
 */
export function embeddedInNext(root, next) {
  const script = readFileSync(
    path.join(root, next.folder, 'dist/build/polyfills/polyfill-nomodule.js'),
    'utf8',
  );
  const [, version, copyright] = /version:"([\d.]+)",mode:"global",copyright:"([^"]+)"/.exec(script) ?? [];
  if (version === undefined)
    throw new Error("Next's polyfill-nomodule.js does not state a version of core-js.");
  return [copyOf(next, 'core-js', { version, license: 'MIT', copyright })];
}
