import { expect, test } from 'vitest';
import { acceptedPlans } from '../aged/accepted-plans';
import { QueryPlans } from '../aged/query-plans';
import { collectStatements } from '../aged/statements';
import { sources, type Source } from '../support/sources';

function findingsIn(files: readonly Source[]) {
  const { statements, schemas, missed } = collectStatements(files);
  const plans = new QueryPlans(schemas);
  return [
    ...statements.flatMap((one) => plans.findingsOf(one).map((step) => ({ ...one, step }))),
    ...missed.map((one) => ({ ...one, step: 'cannot be explained: it was not followed to prepare or exec' })),
  ];
}

const advice = `A statement blocks the console for as long as it runs, and these grow with a large table. Do one of these:
- Add an index, or bound the work (lib/services/core/databases/steps.ts).
- If a new table stays small, list it in tests/aged/tables.ts.
- If the work is bounded in another way, or runs outside the console's process, add the reason to tests/aged/accepted-plans.ts.
`;

test('no statement scans or sorts a large part of a large table', () => {
  // Lenses quote the queries of other systems.
  const findings = findingsIn(sources(/^(app|lib(?!\/lenses))\/.*\.ts$/));
  const unused = new Set(acceptedPlans);
  const open = findings.filter(({ sql, step }) => {
    const accepted = acceptedPlans.filter((one) => sql.includes(one.sql) && step.includes(one.step));
    for (const one of accepted) unused.delete(one);
    return accepted.length === 0;
  });
  expect(
    open.map(({ file, sql, step }) => `${file}: ${sql} → ${step}`),
    advice,
  ).toEqual([]);
  expect([...unused], 'These entries of tests/aged/accepted-plans.ts match nothing.').toEqual([]);
});

test.each([
  ['a scan', "db.prepare('DELETE FROM events WHERE at < ?')", 'SCAN events'],
  [
    'a search by cluster alone',
    "db.prepare('SELECT 1 FROM events WHERE cluster = ? AND kind = ? LIMIT 1')",
    '(cluster=?)',
  ],
  ['a sort', "db.prepare('SELECT id FROM changes WHERE job = ? ORDER BY at LIMIT 1')", 'TEMP B-TREE'],
  [
    'a correlated subquery',
    "db.exec('SELECT (SELECT count(*) FROM jobItems WHERE job = key) FROM ensembles')",
    '(job=?)',
  ],
  [
    'one caller among several',
    "const find = (where) => db.prepare(`SELECT 1 FROM changes WHERE ${where}`); find('id = ?'); find('at = ?');",
    'SCAN changes',
  ],
  [
    'a condition that is optional',
    "const all = ['at = ?']; if (id) all.push('id = ?'); db.prepare(`SELECT 1 FROM changes WHERE ${all.join(' AND ')}`)",
    'SCAN changes',
  ],
  [
    'a part that it cannot compute',
    'db.prepare(`SELECT 1 FROM changes WHERE id = 1 ${more()}`)',
    'cannot be explained',
  ],
  ['a statement that takes another route', "run('SELECT 1 FROM changes')", 'not followed'],
])('the check finds %s', (_, text, step) => {
  expect(findingsIn([{ file: 'example.ts', text }])).toMatchObject([{ step: expect.stringContaining(step) }]);
});
