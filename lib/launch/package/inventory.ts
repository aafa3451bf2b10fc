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
  delivery: 'bundled' | 'vendored';
  /** The `ref` of the component that contains it. */
  parent?: string;
  /** For what is not an npm package. */
  purl?: string;
  cpe?: string;
  /** For a component without a folder. */
  copyright?: string;
}

export type LicensedComponent = Component & { license: string };
export type LockedComponent = Component & { folder: string };
type LockEntry = Partial<Record<'name' | 'version' | 'license' | 'integrity', string>>;
type LockFile = { packages: Record<string, LockEntry> };

/** Returns the folder of the innermost package that has this file, or undefined for the project's own files. */
function packageFolder(file: string) {
  return /^(?:\/?node_modules\/(?:@[^/]+\/)?[^/]+)+/.exec(file)?.[0];
}

function bundled(root: string, lock: LockFile, folder: string): LockedComponent {
  const entry = lock.packages[folder];
  if (entry === undefined) throw new Error(`${folder} is not in package-lock.json. Run npm ci.`);
  const { name = folder.replace(/^.*node_modules\//, ''), license, integrity } = entry;
  const { version } = readManifest(root, folder);
  if (version !== entry.version)
    throw new Error(`${folder} is ${version}, but package-lock.json has ${entry.version}. Run npm ci.`);
  return { ref: `${name}@${version}`, name, version, license, integrity, folder, delivery: 'bundled' };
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
export function inventory(root: string, inputs: string[]): Component[] {
  const lock = readJson(root, 'package-lock.json') as LockFile;
  const files = [...new Set([...inputs, ...importedStyles(root, inputs)])];
  const folders = [...new Set(files.flatMap((file) => packageFolder(file) ?? []))].sort();
  const filesIn = (folder: string) => files.filter((file) => file.startsWith(`${folder}/`));
  const next = bundled(root, lock, 'node_modules/next');
  const all = [
    ...folders.map((folder) => ({ ...bundled(root, lock, folder), files: filesIn(folder) })),
    ...vendoredByNext(root, next, files),
    ...embeddedInNext(root, next),
  ];
  const byRef = new Map(all.map((component) => [component.ref, component]));
  return [...byRef.keys()].sort().flatMap((ref) => byRef.get(ref) ?? []);
}
