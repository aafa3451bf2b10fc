// Finds the files that browsers run, by following the imports from where Next starts a browser's bundle.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseSync } from 'vite';

/** The imported file relative to the root, as the import spells it, or null for a package. */
export function targetOf(file: string, specifier: string): string | null {
  if (specifier.startsWith('@/')) return specifier.slice(2);
  return specifier.startsWith('.') ? path.posix.join(path.posix.dirname(file), specifier) : null;
}

/** What a file loads, at once, later or as a worker. Imports of types load nothing. */
function loadedBy(file: string, text: string): string[] {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, text).module;
  const workers = text.matchAll(/new URL\(\s*'([^']+)',\s*import\.meta\.url/g);
  return [
    ...staticImports
      .filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType))
      .map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports
      .flatMap(({ entries }) => entries)
      .flatMap(({ isType, moduleRequest }) => (isType || moduleRequest === null ? [] : moduleRequest.value)),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => text.slice(start + 1, end - 1)),
    ...workers.map(([, specifier = '']) => specifier),
  ];
}

export interface BrowserFile {
  readonly text: string;
  /** A file that imports this one. Null for a client component and Next's other entry points. */
  readonly importer: string | null;
  readonly packages: readonly string[];
}

/** The files that browsers run, by their paths relative to `root`. */
export function browserCode(root: string): Map<string, BrowserFile> {
  const sources = globSync(['*.ts', '{app,components,lib,server}/**/*.{ts,tsx,mjs}'], { cwd: root });
  const texts = new Map(
    sources.map((file) => [file.replaceAll(path.sep, '/'), readFileSync(path.join(root, file), 'utf8')]),
  );
  const importers = new Map<string, string | null>();
  for (const [file, text] of texts)
    if (file === 'instrumentation-client.ts' || /^['"]use client['"]/m.test(text)) importers.set(file, null);
  const found = new Map<string, BrowserFile>();
  for (const [file, importer] of importers) {
    const text = texts.get(file) ?? '';
    const packages: string[] = [];
    for (const specifier of loadedBy(file, text)) {
      const target = targetOf(file, specifier);
      if (target === null) packages.push(specifier);
      const source = ['', '.ts', '.tsx', '/index.ts', '/index.tsx']
        .map((ending) => `${target}${ending}`)
        .find((name) => texts.has(name));
      if (source !== undefined) importers.getOrInsert(source, file);
    }
    found.set(file, { text, importer, packages });
  }
  return found;
}
