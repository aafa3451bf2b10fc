// Turns the files that went into the package into a list of third-party components, for the SBOM and the licences.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { embeddedInNext, vendoredByNext } from './next-vendors.ts';
import { readJson, readManifest } from './read-json.ts';

export interface Component {
  /** Unique among the components. */
  ref: string;
  name: string;
  /** Missing if the package that vendors it does not state it. */
  version?: string;
  /** An SPDX expression. */
  license?: string;
  /** Of its npm package, from the lock file. */
  integrity?: string;
  /** Where its manifest and licence files are, relative to the project. */
  folder?: string;
  /** Its bundled and copied files. */
  files?: string[];
  delivery: 'bundled' | 'installed' | 'vendored';
  /** The `ref` of the component that contains or installs it. */
  parent?: string;
  /** Installed only on some platforms. */
  isOptional?: boolean;
  /** For what is not an npm package. */
  purl?: string;
  cpe?: string;
  /** For a component without a folder. */
  copyright?: string;
}

export type LicensedComponent = Component & { license: string };
export type LockedComponent = Component & { folder: string };
export type Dependencies = Partial<Record<'dependencies' | 'optionalDependencies', Record<string, string>>>;
export type LockEntry = Partial<Record<'name' | 'version' | 'license' | 'integrity', string>> & Dependencies;
export type LockFile = { packages: Record<string, LockEntry> };

/** Returns the folder of the innermost package that has this file, or undefined for the project's own files. */
function packageFolder(file: string) {
  return /^(?:\/?node_modules\/(?:@[^/]+\/)?[^/]+)+/.exec(file)?.[0];
}

function lockEntry(lock: LockFile, folder: string) {
  const entry = lock.packages[folder];
  if (entry === undefined) throw new Error(`${folder} is not in package-lock.json. Run npm ci.`);
  return entry;
}

function locked(lock: LockFile, folder: string, delivery: Component['delivery']): LockedComponent {
  const {
    name = folder.replace(/^.*node_modules\//, ''),
    version,
    license,
    integrity,
  } = lockEntry(lock, folder);
  return { ref: `${name}@${version}`, name, version, license, integrity, folder, delivery };
}

function bundled(root: string, lock: LockFile, folder: string) {
  const component = locked(lock, folder, 'bundled');
  const { version } = readManifest(root, folder);
  if (version === component.version) return component;
  throw new Error(`${folder} is ${version}, but package-lock.json has ${component.version}. Run npm ci.`);
}

/** Lists the dependencies that npm installs with the package, for all platforms. */
function installed(lock: LockFile, folder: string, parent?: Component): Component[] {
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

function sqliteIn(libsql: Component, version: string): Component {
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

/** Tailwind compiles the packages that a style sheet imports into it, so the bundler never sees them. */
function importedStyles(root: string, files: readonly string[]) {
  return files
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) => [
      ...readFileSync(path.join(root, file), 'utf8').matchAll(/@import ['"]([\w@][^'"]*)/g),
    ])
    .map(([, name]) => `node_modules/${name}`);
}

/**
 * @param inputs the bundled and copied files, relative to `root` and with forward slashes
 * @returns sorted by `ref`
 */
export function inventory(root: string, inputs: string[], sqliteVersion: string): Component[] {
  const lock = readJson(root, 'package-lock.json') as LockFile;
  const files = [...new Set([...inputs, ...importedStyles(root, inputs)])];
  const folders = [...new Set(files.flatMap((file) => packageFolder(file) ?? []))].sort();
  const filesIn = (folder: string) => files.filter((file) => file.startsWith(`${folder}/`));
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
