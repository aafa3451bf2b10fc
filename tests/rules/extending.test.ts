import path from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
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

const inProject = (file: string): string => path.join(root, file);

function programWithTrials(): ts.Program {
  const { config } = ts.readConfigFile(inProject('tsconfig.json'), ts.sys.readFile);
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
  const host = ts.createCompilerHost(options);
  host.getCurrentDirectory = () => root;
  host.readFile = (file) => {
    const trial = trials.find(({ list }) => inProject(list) === path.normalize(file));
    const text = ts.sys.readFile(file);
    if (trial === undefined) return text;
    expect(text).toContain(trial.after);
    // A union that the formatter has wrapped begins with a bar.
    return text!.replace(trial.after, trial.after + trial.added).replace(/\|\s+\|/, '|');
  };
  return ts.createProgram(trials.flatMap(({ tables }) => tables).map(inProject), options, host);
}

test('the type check names each table that lacks a new name', longTest, () => {
  const program = programWithTrials();
  const errorsIn = (file: string): string[] =>
    program
      .getSemanticDiagnostics(program.getSourceFile(inProject(file)))
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
  for (const { name, tables } of trials) {
    const named = [...new Set(tables)].flatMap((file) =>
      errorsIn(file).flatMap((error) => (error.includes(`Property '${name}' is missing`) ? [file] : [])),
    );
    expect(named, name).toEqual(tables);
  }
});
