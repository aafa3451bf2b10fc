import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { browserCode, targetOf } from '../support/browser-code';
import { homeOf, layerOf, mayImport } from '../support/layers';
import { projectFiles, root } from '../support/project-files.ts';

// Imports between folders must follow the direction in ARCHITECTURE.md. A text search is enough, because the project
// has no computed imports.
const importPattern =
  /(?:^|\n)\s*(?:import|export)\s[^'"]*?from\s*['"]([^'"]+)['"]|import\(\s*['"]([^'"]+)['"]\s*\)|(?:^|\n)import\s*['"]([^'"]+)['"]/g;

function sources(): string[] {
  return projectFiles().filter((file) => /\.tsx?$/.test(file) && layerOf(file) !== null);
}

function importsOf(file: string): string[] {
  const text = readFileSync(file, 'utf8');
  return [...text.matchAll(importPattern)].map((match) => match[1] ?? match[2] ?? match[3] ?? '');
}

test('no import violates the dependency direction between folders', () => {
  const wrong: string[] = [];
  for (const file of sources()) {
    for (const specifier of importsOf(file)) {
      const target = targetOf(file, specifier);
      if (target !== null && !mayImport(file, target)) wrong.push(`${file} imports ${target}`);
    }
  }
  expect(wrong).toEqual([]);
});

test('lib never imports the server', () => {
  const wrong = sources()
    .filter((file) => file.startsWith('lib/'))
    .filter((file) => importsOf(file).some((name) => targetOf(file, name)?.startsWith('server/')));
  expect(wrong).toEqual([]);
});

test('the server imports neither React nor Next.js', () => {
  const wrong = sources()
    .filter((file) => file.startsWith('server/'))
    .filter((file) => importsOf(file).some((name) => /^(react|next)(\/|$)/.test(name)));
  expect(wrong).toEqual([]);
});

test('only the driver imports node:sqlite, apart from the lock of the build', () => {
  const importers = projectFiles()
    .filter((file) => /\.(tsx?|m?js)$/.test(file))
    .filter((file) => importsOf(file).some((name) => name === 'node:sqlite'));
  expect(importers).toEqual(['lib/launch/build-lock.ts', 'lib/store/sqlite/driver.ts']);
});

test('the browser-safe folders import no Node module', () => {
  const browserSafe = /^(components|lib\/(base|api|queries|i18n))\//;
  const wrong = sources()
    .filter((file) => browserSafe.test(file))
    .filter((file) => importsOf(file).some((name) => name.startsWith('node:')));
  expect(wrong).toEqual([]);
});

test('pages do not load zod, which is large and generates code that their CSP forbids', () => {
  const files = browserCode(root);
  expect(files.keys().toArray()).toEqual(
    expect.arrayContaining(['lib/queries/api.ts', 'lib/data/values/bytes.ts']),
  );
  const importers = [...files].filter(([, { packages }]) => packages.some((name) => /^zod(\/|$)/.test(name)));
  expect(importers.map(([file]) => file)).toEqual([]);
});

/** Finds the cycles of a graph by repeatedly removing nodes that have no incoming or no outgoing edges. */
function circlesIn(imported: Map<string, Set<string>>): string[] {
  for (let isSmaller = true; isSmaller;) {
    const used = new Set([...imported.values()].flatMap((own) => [...own]));
    const free = [...imported].filter(
      ([one, own]) => !used.has(one) || ![...own].some((other) => imported.has(other)),
    );
    for (const [one] of free) imported.delete(one);
    isSmaller = free.length > 0;
  }
  return [...imported.keys()];
}

test('there are no import cycles between folders', () => {
  const imported = new Map<string, Set<string>>();
  for (const file of sources()) {
    const home = homeOf(file) as string;
    const own = imported.get(home) ?? new Set();
    imported.set(home, own);
    for (const specifier of importsOf(file)) {
      const target = targetOf(file, specifier);
      // The longest folder that contains the path (which has no extension). A file named like a folder counts as that
      // folder.
      const other = target === null ? null : homeOf(`${target}/`);
      if (other !== null && other !== home) own.add(other);
    }
  }
  expect(circlesIn(imported)).toEqual([]);
});

test.each([
  ['lib/services/bulk/jobs/', 'items store checks planning running cleanup lifecycle undo planners review'],
  ['lib/services/health/diagnosis/', 'evidence analysis origins facts detectors unchecked'],
])('each stage in %s imports only earlier stages', (folder, order) => {
  const stages = order.split(' ');
  const rank = (file: string): number => {
    const [stage = '', ...rest] = file.slice(folder.length).split('/');
    return rest.length === 0 ? stages.length : stages.indexOf(stage);
  };
  const files = sources().filter((file) => file.startsWith(folder));
  expect(new Set(files.map(rank))).toEqual(new Set([...stages.keys(), stages.length]));
  const wrong = files.flatMap((file) =>
    importsOf(file)
      .map((specifier) => targetOf(file, specifier))
      .filter((target) => target?.startsWith(folder) && rank(target) > rank(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(wrong).toEqual([]);
});

test('there are no import cycles between files, even for types', () => {
  const nameOf = (file: string): string => file.replace(/(\/index)?\.tsx?$/, '');
  const imported = new Map(
    sources().map((file) => {
      const targets = importsOf(file).map((specifier) => targetOf(file, specifier));
      return [nameOf(file), new Set(targets.filter((target) => target !== null))];
    }),
  );
  expect(circlesIn(imported)).toEqual([]);
});

// The bundler names a shared chunk by the order of its modules. With different orders it emits one copy of 400 kB for each route.
test('every route of the API imports lib/services/http first', () => {
  const routes = sources().filter((file) => /^app\/api\/.*\/route\.ts$/.test(file));
  expect(routes.length).toBeGreaterThan(90);
  expect(routes.filter((file) => importsOf(file)[0] !== '@/lib/services/http')).toEqual([]);
});
