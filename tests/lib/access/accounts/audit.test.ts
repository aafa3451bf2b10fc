import { expect, test } from 'vitest';
import { Audit, type AuditEntry } from '@/lib/access/accounts/audit';
import { accountMigrations } from '@/lib/access/accounts/database';
import { auditResults } from '@/lib/api/audit';
import { openDatabase } from '@/lib/store/sqlite/open';

const bounds = { ageMs: 1e12, lines: 1e6 };
const open = () => openDatabase(':memory:', accountMigrations);
const entry = (more: Partial<AuditEntry> = {}): AuditEntry => ({
  at: 1_000,
  who: 'user:ann',
  from: '10.0.0.1',
  act: 'set',
  cluster: 'orders',
  path: '/app/a',
  reason: null,
  result: 'done',
  details: null,
  ...more,
});
const all = (audit: Audit, filter = {}) => audit.between(...audit.range(), filter);

test.each(['\ud800', '\0'])('a line with %j in its texts does not look forged', (character) => {
  const audit = new Audit(open(), bounds);
  const text = `a${character}b`;
  const line = audit.note(
    entry({ who: text, from: text, cluster: text, path: text, reason: text, details: { text } }),
  );
  expect(line).toMatchObject({ reason: 'a\ufffdb', details: { text } });
  expect(all(audit)).toEqual([line]);
  expect(audit.check().fault).toBeNull();
});

test('returns entries as they were written, oldest first', () => {
  const audit = new Audit(open(), bounds);
  const first = audit.note(entry({ details: { change: 7 }, reason: '每周清理' }));
  const second = audit.note(entry({ at: 900, who: null, path: null }));
  expect(all(audit)).toEqual([first, second]);
  expect(first).toMatchObject(entry({ details: { change: 7 }, reason: '每周清理' }));
  expect(audit.find(second.id)).toBe(2);
  expect(audit.find('x-y')).toBeNull();
});

test('filters by user, action, text, time and path, including descendants', () => {
  const audit = new Audit(open(), bounds);
  audit.note(entry({ path: '/应用/a' }));
  audit.note(entry({ path: '/应用' }));
  audit.note(entry({ path: '/应用b', who: 'token:ann', act: 'delete' }));
  audit.note(entry({ path: null, who: 'user:anna', reason: 'Ticket 100%', at: 2_000 }));
  const paths = (filter: object) => all(audit, filter).map(({ path }) => path);
  expect(paths({ path: '/应用' })).toEqual(['/应用/a', '/应用']);
  expect(paths({ path: '/' })).toHaveLength(3);
  expect(paths({ who: 'ann' })).toHaveLength(3);
  expect(paths({ who: 'user:ann' })).toHaveLength(2);
  expect(paths({ who: '10.0.0.1' })).toHaveLength(4);
  expect(paths({ act: 'delete' })).toEqual(['/应用b']);
  expect(paths({ text: 'ticket 100%' })).toEqual([null]);
  expect(paths({ from: 1_001 })).toEqual([null]);
  expect(paths({ to: 2_000 })).toHaveLength(3);
});

test('the filter `failed` also matches partial jobs, and the others match only their own result', () => {
  const audit = new Audit(open(), bounds);
  for (const result of auditResults) audit.note(entry({ result }));
  for (const result of auditResults)
    expect(all(audit, { result }).map((line) => line.result)).toEqual(
      result === 'failed' ? ['partial', 'failed'] : [result],
    );
});

test('rejects SQL statements that update or delete an entry', () => {
  const db = open();
  new Audit(db, bounds).note(entry());
  expect(() => db.exec(`UPDATE audit SET who = 'user:bob'`)).toThrow('only added to');
  expect(() => db.exec('DELETE FROM audit')).toThrow('only added to');
});

test('the integrity check detects entries that were changed or deleted in the database', () => {
  const scene = () => {
    const db = open();
    const audit = new Audit(db, bounds);
    const ids = [1, 2, 3, 4].map((at) => audit.note(entry({ at })).id);
    db.exec('DROP TRIGGER auditKept; DROP TRIGGER auditCut');
    return { db, audit, ids };
  };
  const whole = scene();
  expect(whole.audit.check(whole.ids)).toEqual({
    lines: 4,
    first: whole.ids[0],
    last: whole.ids[3],
    fault: null,
  });
  const faultAfter = (sql: string, known: readonly string[] = []): string | null => {
    const { db, audit } = scene();
    db.exec(sql);
    return audit.check(known).fault;
  };
  expect(faultAfter(`UPDATE audit SET who = 'user:bob' WHERE seq = 3`)).toContain(
    `after ${whole.ids[1]} was changed`,
  );
  expect(faultAfter('DELETE FROM audit WHERE seq = 2')).toContain('1 lines are missing after');
  expect(faultAfter('DELETE FROM audit WHERE seq = 1')).toContain('missing after the beginning');
  expect(faultAfter('DELETE FROM audit WHERE seq = 4')).toContain('1 lines are missing at the end');
  const rewritten = `DELETE FROM audit WHERE seq = 4; UPDATE sqlite_sequence SET seq = 3`;
  expect(faultAfter(rewritten)).toBeNull();
  expect(faultAfter(rewritten, [whole.ids[3]!])).toBe(`There is no line ${whole.ids[3]}`);
});

test('prunes the oldest entries by age and count without breaking the chain', () => {
  const audit = new Audit(open(), { ageMs: 1_000, lines: 5 });
  for (let at = 1; at <= 4; at += 1) audit.note(entry({ at }));
  audit.prune(1_003);
  expect(all(audit).map(({ at }) => at)).toEqual([3, 4]);
  for (let at = 5; at <= 14; at += 1) audit.note(entry({ at }));
  audit.prune(14);
  expect(all(audit).map(({ at }) => at)).toEqual([10, 11, 12, 13, 14]);
  expect(audit.check()).toMatchObject({ lines: 5, fault: null });
  audit.prune(100_000);
  expect(all(audit)).toEqual([]);
  expect(audit.check()).toMatchObject({ lines: 0, fault: null });
  audit.note(entry());
  expect(audit.check()).toMatchObject({ lines: 1, fault: null });
});

function noteJob(audit: Audit, job: string, paths: readonly string[]): void {
  audit.note({ ...entry({ result: 'started', details: { items: paths.length } }), job });
  audit.noteWritten({ job, cluster: 'orders', paths, root: '/app' });
  audit.note({ ...entry({ details: { items: paths.length } }), job });
}

test.each([
  'DELETE FROM auditZnodes',
  'UPDATE auditZnodes SET seq = 1',
  `UPDATE auditZnodes SET root = '/x'`,
])('detects a change of the znodes of a job: %s', (sql) => {
  const db = open();
  const audit = new Audit(db, bounds);
  noteJob(audit, 'j', ['/app/a', '/app/b']);
  expect(audit.check().fault).toBeNull();
  db.exec(sql);
  expect(audit.check().fault).toContain('was changed');
});

test('prunes the znodes of a job with its line, but not those of a job that still runs', () => {
  const audit = new Audit(open(), { ...bounds, lines: 1 });
  noteJob(audit, 'over', ['/app/a']);
  audit.note({ ...entry({ result: 'started' }), job: 'running' });
  audit.noteWritten({ job: 'running', cluster: 'orders', paths: ['/app/b'], root: '/app/b' });
  audit.note(entry());
  audit.prune(2_000);
  audit.note({ ...entry(), job: 'running' });
  expect(audit.znodes.blocksOf(2)).toEqual([]);
  expect(audit.znodes.blocksOf(5).map((block) => audit.znodes.pathsOf(block))).toEqual([['/app/b']]);
  expect(audit.check().fault).toBeNull();
});

test('removes the oldest lists of znodes beyond their size limit, and knows which lines lack them', () => {
  const audit = new Audit(open(), { ...bounds, znodeBytes: 200 });
  for (const job of ['a', 'b', 'c']) noteJob(audit, job, [`/app/${job}`]);
  const ends = audit.candidatesBetween(0, 6, { result: 'done' });
  expect(ends.map(({ hasAllZnodes }) => hasAllZnodes)).toEqual([false, true, true]);
  expect(audit.check().fault).toBeNull();
});
