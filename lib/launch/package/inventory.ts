// Turns the files that went into the package into a list of third-party components, for the SBOM and the licences.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { embeddedInNext, vendoredByNext } from './next-vendors.ts';

/**
 * @typedef {object} Component
 * @property {string} ref unique among the components
 * @property {string} name
 * @property {string} [version] missing if the package that vendors it does not state it
 * @property {string} [license] an SPDX expression
 * @property {string} [integrity] of its npm package, from the lock file
 * @property {string} [folder] where its manifest and licence files are, relative to the project
 * @property {string[]} [files] its bundled and copied files
 * @property {'bundled' | 'installed' | 'vendored'} delivery
 * @property {string} [parent] the `ref` of the component that contains or installs it
 * @property {boolean} [isOptional] installed only on some platforms
 * @property {string} [purl] for what is not an npm package
 * @property {string} [cpe]
 * @property {string} [copyright] for a component without a folder
 */

/**
 * @typedef {Component & { license: string }} LicensedComponent
 * @typedef {Component & { folder: string }} LockedComponent
 * @typedef {Partial<Record<'dependencies' | 'optionalDependencies', Record<string, string>>>} Dependencies
 * @typedef {Partial<Record<'name' | 'version' | 'license' | 'integrity', string>> & Dependencies} LockEntry
 * @typedef {{ packages: Record<string, LockEntry> }} LockFile
 */

/**
 * Returns the folder of the innermost package that has this file, or undefined for the project's own files.
 * @param {string} file
 */
function packageFolder(file) {
  return /^(?:\/?node_modules\/(?:@[^/]+\/)?[^/]+)+/.exec(file)?.[0];
}

/**
 * @param {LockFile} lock
 * @param {string} folder
 */
function lockEntry(lock, folder) {
  const entry = lock.packages[folder];
  if (entry === undefined) throw new Error(`${folder} is not in package-lock.json. Run npm ci.`);
  return entry;
}

/**
 * @param {LockFile} lock
 * @param {string} folder
 * @param {Component['delivery']} delivery
 * @returns {LockedComponent}
 */
function locked(lock, folder, delivery) {
  const {
    name = folder.replace(/^.*node_modules\//, ''),
    version,
    license,
    integrity,
  } = lockEntry(lock, folder);
  return { ref: `${name}@${version}`, name, version, license, integrity, folder, delivery };
}

/**
 * @param {string} root
 * @param {LockFile} lock
 * @param {string} folder
 */
function bundled(root, lock, folder) {
  const component = locked(lock, folder, 'bundled');
  const { version } = JSON.parse(readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
  if (version === component.version) return component;
  throw new Error(`${folder} is ${version}, but package-lock.json has ${component.version}. Run npm ci.`);
}

/**
 * Lists the dependencies that npm installs with the package, for all platforms.
 * @param {LockFile} lock
 * @param {string} folder
 * @param {Component} [parent]
 * @returns {Component[]}
 */
function installed(lock, folder, parent) {
  const { dependencies = {}, optionalDependencies = {} } = lockEntry(lock, folder);
  return Object.keys({ ...dependencies, ...optionalDependencies }).flatMap((name) => {
    const nested = `${folder}/node_modules/${name}`;
    const own = lock.packages[nested] === undefined ? `node_modules/${name}` : nested;
    const component = { ...locked(lock, own, 'installed'), parent: parent?.ref };
    // Only this platform's binary is here. All of them get their parent's licence, so that any machine packs the same.
    if (name in optionalDependencies) Object.assign(component, { isOptional: true, folder: parent?.folder });
    return [component, ...installed(lock, own, component)];
  });
}

/**
 * @param {Component} libsql
 * @param {string} version
 * @returns {Component}
 */
function sqliteIn(libsql, version) {
  return {
    ref: `${libsql.ref}/sqlite`,
    name: 'sqlite',
    version,
    license: 'blessing',
    delivery: 'vendored',
    parent: libsql.ref,
    purl: `pkg:generic/sqlite@${version}`,
    cpe: `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`,
  };
}

/**
 * Tailwind compiles the packages that a style sheet imports into it, so the bundler never sees them.
 * @param {string} root
 * @param {readonly string[]} files
 */
function importedStyles(root, files) {
  return files
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) => [
      ...readFileSync(path.join(root, file), 'utf8').matchAll(/@import ['"]([\w@][^'"]*)/g),
    ])
    .map(([, name]) => `node_modules/${name}`);
}

/**
 * @param {string} root
 * @param {string[]} inputs the bundled and copied files, relative to `root` and with forward slashes
 * @param {string} sqliteVersion
 * @returns {Component[]} sorted by `ref`
 */
export function inventory(root, inputs, sqliteVersion) {
  const lock = JSON.parse(readFileSync(path.join(root, 'package-lock.json'), 'utf8'));
  const files = [...new Set([...inputs, ...importedStyles(root, inputs)])];
  const folders = [...new Set(files.flatMap((file) => packageFolder(file) ?? []))].sort();
  /** @param {string} folder */
  const filesIn = (folder) => files.filter((file) => file.startsWith(`${folder}/`));
  const next = bundled(root, lock, 'node_modules/next');
  const all = [
    ...folders.map((folder) => ({ ...bundled(root, lock, folder), files: filesIn(folder) })),
    ...installed(lock, ''),
    sqliteIn(locked(lock, 'node_modules/libsql', 'installed'), sqliteVersion),
    ...vendoredByNext(root, next, files),
    ...embeddedInNext(root, next),
  ];
  const byRef = new Map(all.map((component) => [component.ref, component]));
  return [...byRef.keys()].sort().flatMap((ref) => byRef.get(ref) ?? []);
}
