import { expect, test } from 'vitest';
import { PlanMethod } from '@/components/jobs/job-facts';
import { JobNotes } from '@/components/jobs/job-notes';
import { JobProgress } from '@/components/jobs/job-progress';
import { shownCountOf } from '@/components/jobs/job-subject';
import { reviewReasonOf, textToType } from '@/lib/api/job-risk';
import { jobView, type JobView } from '@/lib/api/jobs';
import { renderedText } from '../../support/dom/render';

const ops = { create: 0, set: 0, acl: 0, delete: 0 };

const viewOf = (fields: Partial<JobView>): JobView =>
  jobView.parse({
    id: 'j',
    cluster: 'c',
    path: '/runs',
    roots: 1,
    state: 'planned',
    plannedAt: 1,
    by: { name: null, address: null, reason: null },
    resumable: false,
    mayUndo: true,
    isOwn: true,
    read: 0,
    leastSeconds: 0,
    unchanged: 0,
    bytes: 0,
    ephemeralCount: 0,
    ephemerals: [],
    leftCount: 0,
    left: [],
    refusedCount: 0,
    refused: [],
    lockout: [],
    sample: [],
    done: 0,
    total: fields.items ?? 0,
    isPartial: false,
    unanswered: 0,
    faultCount: 0,
    faults: [],
    error: null,
    ...fields,
  });

const textOf = (locale: 'en' | 'zh-CN', view: JobView): string =>
  renderedText(
    <>
      <JobNotes view={view} />
      <PlanMethod view={view} />
    </>,
    locale,
  );

const cleanup = viewOf({
  kind: 'deleteChildren',
  cleanup: { before: 1, ageOf: 'subtree', recent: 0 },
  ops: { ...ops, delete: 15 },
  items: 15,
});

test('only the review of a cleanup by age says that whole children are skipped', () => {
  expect(textOf('en', cleanup)).toContain('the whole child is skipped. You can undo');
  expect(textOf('en', { ...cleanup, cleanup: undefined })).toContain('Znodes that change in the meantime');
});

test('a plan promises no undo to a user whose roles do not allow it', () => {
  expect(textOf('en', { ...cleanup, mayUndo: false })).toContain('Your roles do not let you undo this job');
});

test('a cleanup names the children that it skipped', () => {
  const listed = [{ path: '/runs/a', why: 'value', znode: '/runs/a/state', restored: 0 } as const];
  const view: JobView = { ...cleanup, state: 'done', done: 10, skipped: { children: 1, znodes: 5, listed } };
  expect(textOf('en', view)).toContain(
    '1 child was skipped: The value of /runs/a/state was changed after the plan. /runs/a',
  );
  expect(textOf('zh-CN', view)).toContain('已跳过 1 个子节点：');
});

test('the review of a restore names its quotas, and says that the zxid is that of the target', () => {
  const view = viewOf({
    kind: 'import',
    restoredTo: 1,
    source: 'recorder',
    zxid: '0x1c5',
    ops: { ...ops, create: 4 },
    items: 4,
    quotaChanges: { quotas: 1, znodes: 3 },
  });
  expect(textOf('en', view)).toMatch(
    /1 quota, stored in 3 znodes .* cannot be saved .* target’s current .*0x1c5/,
  );
  expect(textOf('zh-CN', view)).toMatch(/包括 1 个配额.* 3 个节点.*目标的当前状态.*0x1c5/);
});

test('counter and final ACL steps count neither as copied znodes nor as undone changes', () => {
  const steps = { ops: { ...ops, create: 39, counter: 4, finalAcl: 1 }, items: 44 };
  const countOf = (fields: Partial<JobView>): number => shownCountOf(viewOf({ ...steps, ...fields }), 44);
  expect(countOf({ kind: 'copyTree' })).toBe(39);
  expect(countOf({ kind: 'undoChanges', undoes: { kinds: ['delete'] } })).toBe(39);
  expect(countOf({ kind: 'restore' })).toBe(39);
  expect(countOf({ kind: 'import' })).toBe(39);
});

const deletion = (paths: readonly string[], fields: Partial<JobView> = {}): JobView =>
  viewOf({
    kind: 'deleteTree',
    path: paths[0]!,
    ops: { ...ops, delete: paths.length },
    items: paths.length,
    sample: paths.map((path) => ({ op: 'delete', path })),
    ...fields,
  });

const subtree = (size: number, fields?: Partial<JobView>): JobView =>
  deletion(
    Array.from({ length: size }, (_, at) => (at === 0 ? '/a' : `/a/${at}`)),
    fields,
  );

test('a deletion that was confirmed in advance runs for a leaf, but not for a subtree', () => {
  const rules = { production: false, requireReason: false };
  expect([1, 2].map((size) => reviewReasonOf(subtree(size), rules))).toEqual([null, 'plan']);
});

test.each([
  ['a leaf', deletion(['/a']), null, 'a'],
  ['several leaves', deletion(['/a', '/b'], { roots: 2, path: '/' }), null, '2'],
  ['a subtree of 50 znodes', subtree(50), null, 'a'],
  ['a subtree of 51 znodes', subtree(51), 'a', 'a'],
  ['a subtree that the user may not restore', subtree(2, { mayUndo: false }), 'a', 'a'],
  ['a subtree with an ephemeral', subtree(2, { ephemeralCount: 1 }), 'a', 'a'],
  ['a moved subtree', deletion(['/a', '/a/b'], { kind: 'moveTree' }), null, 'a'],
  ['an ephemeral', deletion(['/a'], { ephemeralCount: 1 }), 'a', 'a'],
  ['a value that the history cannot keep', deletion(['/a'], { lostCount: 1 }), 'a', 'a'],
  ['an encoded name', deletion(['/a%2Fb']), null, '1'],
  ['a long name', deletion([`/${'a'.repeat(21)}`]), null, '1'],
  ['more than the sample lists', deletion(['/a', '/b'], { kind: 'import', path: '/', items: 200 }), '2', '2'],
])('the text to type for deleting %s, outside and on production', (_, plan, outside, onProduction) => {
  expect([textToType(plan, false), textToType(plan, true)]).toEqual([outside, onProduction]);
});

test.each([
  [{}, null],
  [{ needsApproval: true }, 'approval'],
  [{ items: 1_001 }, 'large'],
  [{ leftCount: 1 }, 'plan'],
  [{ refusedCount: 1 }, 'plan'],
  [{ madePersistent: 1 }, 'plan'],
  [{ items: 0 }, 'plan'],
])('a move with %j that was confirmed in advance needs the review %s', (fields, reason) => {
  const plan = deletion(['/a'], { kind: 'moveTree', ...fields });
  expect(reviewReasonOf(plan, { production: false, requireReason: false })).toBe(reason);
});

test.each(['done', 'failed'] as const)(
  'a job that is %s after a part of its work says how much it did',
  (state) => {
    const view = viewOf({
      kind: 'deleteTree',
      ops: { ...ops, delete: 41 },
      items: 41,
      done: 40,
      isPartial: true,
      state,
    });
    expect(renderedText(<JobProgress view={view} />, 'en')).toContain('40 of 41 changes were made.');
    expect(renderedText(<JobProgress view={view} />, 'zh-CN')).toContain('已完成 40 / 41 条变更');
  },
);

test('a move can be undone although the history keeps none of its values', () => {
  const move = { from: 'c', to: 'c', isAtomic: false };
  const undo = { bytes: 0, isTooLarge: true, kept: 'nothing' } as const;
  const view = viewOf({ kind: 'moveTree', ops: { ...ops, create: 2, delete: 2 }, items: 4, move, undo });
  expect(textOf('en', view)).toContain('You can undo this job later.');
});

test('the review names each step and each counter that stays too low, in both languages', () => {
  const view = viewOf({
    kind: 'copyTree',
    items: 11,
    ops: { ...ops, counter: 1, finalAcl: 1 },
    counterCount: 2,
    counters: ['/far', '/lock'],
    counterGaps: [
      { path: '/far', next: 5_000_000, why: 'limit', breaksOrder: true },
      { path: '/lock', next: 7, why: 'acl', breaksOrder: false },
    ],
    counterSteps: { numbers: 1_200, listed: [{ path: '/queue', next: 1_207 }] },
    temporaryAcls: { listed: ['/frozen'], opensToAnyone: true },
  });
  expect(textOf('en', view)).toMatch(
    /1 znode stays too low: too many numbers to skip \/far .*NodeExists.* reuse old numbers .* \/lock .* to 1,207 \/queue .* \/frozen Until then, anyone/,
  );
  expect(textOf('zh-CN', view)).toMatch(
    /序号过多 \/far .*NodeExists.* \/lock .* 推进到 1,207 \/queue .* \/frozen 在此之前，任何人/,
  );
});

test('a plan of an earlier release still lists its counters', () => {
  expect(textOf('en', { ...cleanup, counterCount: 1, counters: ['/old'] })).toContain('stays too low: /old');
});
