import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { typeErrors } from '../support/compiler';
import { root } from '../support/project-files.ts';
import { longTest } from '../support/wait';

// docs/develop/extending.md promises that the type check names each table that a new column, chart or value format needs.

/** Each trial adds a name to its list, in memory. `tables` has one file for each table that must then lack the name. */
const trials = [
  {
    name: 'newColumn',
    list: 'components/node/children/columns.ts',
    after: 'export type ChildColumn =',
    added: " 'newColumn' |",
    tables: ['columns.ts', 'child-row.tsx', 'use-child-order.ts'].map(
      (file) => `components/node/children/${file}`,
    ),
  },
  {
    name: 'newChart',
    list: 'lib/i18n/en/metrics.ts',
    after: '\n  charts: {',
    added: "newChart: '',",
    tables: ['components/metrics/chart-specs.ts'],
  },
  {
    name: 'newRate',
    list: 'lib/api/measures.ts',
    after: 'const rateNames = [',
    added: "'newRate',",
    tables: ['components/metrics/chart-specs.ts', 'lib/services/ensemble/metrics/series.ts'],
  },
  {
    name: 'newFormat',
    list: 'lib/data/values/decoded-value.ts',
    after: 'const binaryForms = [',
    added: "'newFormat',",
    tables: ['lib/data/values/read.ts', 'lib/data/values/read.ts'],
  },
];

function withName({ list, after, added }: (typeof trials)[number]): [string, string] {
  const text = readFileSync(path.join(root, list), 'utf8');
  expect(text).toContain(after);
  // A union that the formatter has wrapped begins with a bar.
  return [list, text.replace(after, after + added).replace(/\|\s+\|/, '|')];
}

test('the type check names each table that lacks a new name', longTest, () => {
  const errors = typeErrors(
    trials.flatMap(({ tables }) => tables),
    { texts: new Map(trials.map(withName)) },
  );
  for (const { name, tables } of trials) {
    const named = [...new Set(tables)].flatMap((file) =>
      errors.get(file)!.flatMap((error) => (error.includes(`Property '${name}' is missing`) ? [file] : [])),
    );
    expect(named, name).toEqual(tables);
  }
});
