import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { builtinModules, createRequire } from 'node:module';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { Ajv } from 'ajv';
import { isStringLiteral } from 'typescript/ast';
import { syntaxTrees } from '../support/compiler';
import { sources } from '../support/sources';

/** Reads an installed package without the code that packed it. */

export interface SbomComponent {
  readonly group?: string;
  readonly name: string;
  readonly version?: string;
  readonly purl: string;
  readonly hashes?: readonly { readonly alg: string; readonly content: string }[];
}

export const fullName = ({ group, name }: SbomComponent): string => (group ? `${group}/${name}` : name);

const read = (...names: string[]): string => readFileSync(path.join(...names), 'utf8');

function filesBelow(folder: string, pattern: RegExp): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
}

/** Counts as `du` does with blocks of 4 KiB, on any file system. */
export function diskBytes(folder: string): number {
  const entries = readdirSync(folder, { withFileTypes: true });
  const sizes = entries.map((entry) => {
    const file = path.join(folder, entry.name);
    return entry.isDirectory() ? diskBytes(file) : Math.ceil(lstatSync(file).size / 4096) * 4096;
  });
  return sizes.reduce((sum, size) => sum + size, 4096);
}

/** Returns each relative link and picture of the Markdown pages, and whether its file exists. */
export function relativeLinks(folder: string): { page: string; target: string; exists: boolean }[] {
  return filesBelow(folder, /^(?!node_modules\/).*\.md$/).flatMap((page) =>
    [...read(folder, page).matchAll(/(?:\]\(|^\[[^\]]+\]: |\b(?:src|srcset|href)=")([^\s)"#]+)/gm)]
      .map(([, target]) => target!)
      .filter((target) => !/^[a-z]+:/.test(target))
      .map((link) => {
        const target = path.join(path.dirname(page), decodeURI(link));
        return { page, target, exists: existsSync(path.join(folder, target)) };
      }),
  );
}

/** Returns how the document violates the official schema of CycloneDX 1.6. */
export function schemaErrors(document: unknown): unknown[] {
  const require = createRequire(import.meta.url);
  const folder = path.dirname(require.resolve('@cyclonedx/cyclonedx-library/package.json'));
  const schema = (name: string): object =>
    JSON.parse(read(folder, `res/schema/${name}.SNAPSHOT.schema.json`));
  // Only dates, URLs and e-mail addresses have formats, and the document has none of them.
  const ajv = new Ajv({ strict: false, allErrors: true, validateFormats: false });
  for (const name of ['spdx', 'jsf-0.82'])
    ajv.addSchema(schema(name), `http://cyclonedx.org/schema/${name}.SNAPSHOT.schema.json`);
  const validate = ajv.compile(schema('bom-1.6'));
  return validate(document) ? [] : validate.errors!;
}

/** Returns `name@version` of each manifest, or only the name if it has no version. */
export function manifests(folder: string): string[] {
  return filesBelow(folder, /node_modules\/.*package\.json$/).flatMap((file) => {
    const { name, version } = JSON.parse(read(folder, file)) as { name?: string; version?: string };
    if (name === undefined) return [];
    return version === undefined ? name : `${name}@${version}`;
  });
}

/** Returns the native programs and libraries, and the manifests of packages that name a system. */
export function platformFiles(folder: string): string[] {
  const elfPeOrMachO = /^(7f454c46|4d5a|c[ef]faedfe|cafebabe)/;
  return filesBelow(folder, /./).filter((name) => {
    const file = path.join(folder, name);
    if (!lstatSync(file).isFile()) return false;
    if (path.basename(name) === 'package.json')
      return Object.keys(JSON.parse(read(file)) as object).some((key) => /^(os|cpu|libc)$/.test(key));
    return name.endsWith('.node') || elfPeOrMachO.test(readFileSync(file).toString('hex', 0, 4));
  });
}

/** Unless it removes whitespace, esbuild begins the code of each file with a comment that has its path. */
export function namedInBundles(folder: string): string[] {
  const comment = /^ *\/\/ (?:\S*\/)?node_modules\/((?:@[^/]+\/)?[^/]+)\//gm;
  return filesBelow(folder, /^dist\/(?!console\/).*\.js$/).flatMap((file) =>
    [...read(folder, file).matchAll(comment)].map(([, name]) => name!),
  );
}

/** Turbopack names a chunk by the path that its modules share, with `_` for `/`, and a hash of 13 characters. */
export function namedChunks(folder: string): string[] {
  return filesBelow(path.join(folder, 'dist/console/.next/server'), /\.js$/).flatMap(
    (file) => /\/node_modules_(.+_)[\w-]{13}(?:\._)?\.js$/.exec(file)?.[1] ?? [],
  );
}

/** Includes imports of types, because a package that is loaded by name at run time appears only in those. */
export function importedPackages(): string[] {
  const buildScripts = /^lib\/launch\/(build\.ts|keep-constants\.ts|package\/|portable\/)/;
  const shipped = sources(/^(app|components|lib|server)\/.*\.tsx?$/).filter(
    ({ file }) => !buildScripts.test(file),
  );
  return syntaxTrees(shipped)
    .flatMap(({ imports }) => imports.filter(isStringLiteral))
    .flatMap(({ text }) => /^(?:@\w[^/]*\/)?\w[^/]*/.exec(text) ?? [])
    .filter((name) => !name.startsWith('node:') && !builtinModules.includes(name));
}

export function isInFiles(folder: string, files: RegExp, text: string): boolean {
  return filesBelow(folder, files).some((file) => {
    const bytes = readFileSync(path.join(folder, file));
    return (file.endsWith('.br') ? brotliDecompressSync(bytes) : bytes).includes(text);
  });
}
