import { expect, test } from 'vitest';
import { projectFiles } from '../support/project-files.ts';
import { sources } from '../support/sources';

/** The tables of features in ARCHITECTURE.md use short paths, which the rule for all docs does not recognize. */

const files = projectFiles();
const textOf = (matching: RegExp): string =>
  sources(matching)
    .map(({ text }) => text)
    .join('\n');

const schemas: Readonly<Record<string, string>> = {
  'changes.db': textOf(/^lib\/store\/schemas\/(journal|ensembles)-schema\.ts$/),
  'metrics.db': textOf(/^lib\/store\/schemas\/metrics-schema\.ts$/),
  'access.db': textOf(/^lib\/access\/accounts\/database\.ts$/),
};

function rowsOf(page: string): string[][] {
  const section = /^## Features\n([^]*?)^## /m.exec(page)?.[1] ?? '';
  return section
    .split('\n')
    .filter((line) => line.startsWith('|') && !/^\| (feature|-)/.test(line))
    .map((line) => line.split(/\s*\|\s*/).slice(1, -1));
}

const namesIn = (cell = ''): string[] => [...cell.matchAll(/`(.+?)`/g)].map(([, name]) => name!);

/** A name is a file, a folder, or a test file without its ending. */
const exists = (name: string): boolean =>
  files.some((file) => file.replace(/\.test\.tsx?$/, '') === name || file.startsWith(`${name}/`));

/** Each table follows the name of its database. */
function missingTables(cell?: string): string[] {
  let schema = '';
  return namesIn(cell).filter((name) => {
    if (!name.endsWith('.db')) return !new RegExp(`CREATE TABLE (IF NOT EXISTS )?${name}\\b`).test(schema);
    schema = schemas[name] ?? '';
    return schema === '';
  });
}

function missingIn([, pages, routes, services, data, tests]: readonly string[]): string[] {
  const paths = [
    ...namesIn(pages).map((name) => `components/${name}`),
    ...namesIn(routes).map((name) => `app/api${name.startsWith('/') ? '' : '/clusters/[cluster]/'}${name}`),
    ...namesIn(services).map((name) => `lib/services/${name}`),
    ...namesIn(tests).map((name) => `tests/${name}`),
  ];
  return [...paths.filter((name) => !exists(name)), ...missingTables(data)];
}

const rows = rowsOf(textOf(/^ARCHITECTURE\.md$/));

test('the five everyday features come first, and each names something in every column', () => {
  const everyday = rows.slice(0, 5);
  const names = ['Tree and editor', 'Roles and health', 'Charts', 'Watches', 'ACLs'];
  expect(everyday.map(([name]) => name)).toEqual(names);
  for (const [, ...cells] of everyday)
    expect(cells.map((cell) => namesIn(cell).length > 0)).toEqual([true, true, true, true, true]);
});

test('the pages, routes, services, database tables and tests of each feature exist', () => {
  expect(rows.length).toBeGreaterThan(5);
  expect(rows.flatMap(missingIn)).toEqual([]);
});

test('the rule finds a wrong name in each column', () => {
  const row = ['', '`tre`', '`mcp`, `/mcp`', '`tree/gone`', '`metrics.db`: `jobs`. `other.db`', '`e2e/gone`'];
  expect(missingIn(row)).toEqual([
    'components/tre',
    'app/api/clusters/[cluster]/mcp',
    'lib/services/tree/gone',
    'tests/e2e/gone',
    'jobs',
    'other.db',
  ]);
});
