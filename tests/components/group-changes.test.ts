import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { madeItem, type ChangeItem } from '@/components/change-row/change-item';
import { changeCountOf, groupChanges, shareHeading } from '@/components/change-row/group-changes';
import { pauseMaxMs, repeatsMin } from '@/lib/api/change-groups';
import type { ChangeRow } from '@/lib/api/changes';

type Draft = Pick<ChangeRow, 'kind' | 'path'> & Partial<ChangeRow> & { readonly afterMs?: number };

const recorded = { sessionEnded: false, thinned: 0, since: null, user: null };

/** Takes changes oldest first, and returns items newest first. */
function itemsOf(drafts: readonly Draft[]): ChangeItem[] {
  let at = 0;
  const rows = drafts.map(({ afterMs = 1, ...draft }, id): ChangeRow => {
    at += afterMs;
    return {
      id,
      at,
      address: null,
      name: null,
      reason: null,
      outcome: 'done',
      code: null,
      message: null,
      job: null,
      copy: null,
      items: null,
      undoes: null,
      undoneBy: null,
      session: '0x1',
      recorded,
      ...draft,
    };
  });
  return rows.reverse().map(madeItem);
}

const rowOf = (item: ChangeItem): ChangeRow => (item as ChangeItem & { kind: 'made' }).change;
const times = (count: number, draft: Draft): Draft[] => Array.from({ length: count }, () => draft);
const set = (path: string, more: Partial<Draft> = {}): Draft => ({ kind: 'set', path, ...more });
const remove = (path: string, more: Partial<Draft> = {}): Draft => ({ kind: 'delete', path, ...more });
const summary = (drafts: readonly Draft[]): string[] =>
  groupChanges(itemsOf(drafts)).map(({ kind, subject, items }) => `${kind} ${subject} ${items.length}`);

test('repeated writes by one session form one row, even with other changes in between', () => {
  const drafts = [
    ...times(200, set('/n')),
    set('/a'),
    set('/n', { session: '0x2' }),
    ...times(12, set('/n')),
  ];
  expect(summary(drafts)).toEqual(['repeats /n 212', 'single /n 1', 'single /a 1']);
});

test('a deleteall is one row that excludes other sessions’ deletes and siblings', () => {
  const drafts = [
    remove('/a/x', { session: '0x2' }),
    ...['/ab', '/a/b/c', '/a/b', '/a/d', '/a'].map((path) => remove(path)),
  ];
  expect(summary(drafts)).toEqual(['subtree /a 4', 'single /ab 1', 'single /a/x 1']);
});

describe('the znodes of one instance', () => {
  const url = (service: number, address: string, application = 'shop', side = 'providers'): string =>
    `/dubbo/S${service}/${side}/${encodeURIComponent(`dubbo://${address}/S${service}?application=${application}&timestamp=1790000000000`)}`;
  const eight = (kind: 'create' | 'delete', address: string, application?: string): Draft[] =>
    Array.from({ length: 8 }, (_, service) => ({
      kind,
      path: url(service, address, application),
      client: service % 2 === 0 ? null : '10.0.0.1',
    }));
  const instances = (drafts: readonly Draft[]): string[] =>
    groupChanges(itemsOf(drafts)).map(
      ({ instance, subject, items }) =>
        `${subject} ${instance?.address} ${instance?.hasJoined ? 'joined' : 'left'} ${items.length}`,
    );

  test('are one row with its consumers and its Dubbo 3 instance, also from several sessions', () => {
    const ended = { session: '0x2', recorded: { ...recorded, sessionEnded: true } };
    const others = [
      remove(url(9, '10.0.0.1', 'shop', 'consumers')),
      remove('/services/shop/10.0.0.1:20880', ended),
    ];
    expect(instances([...eight('delete', '10.0.0.1:20880'), ...others])).toEqual([
      'shop 10.0.0.1:20880 left 10',
    ]);
  });

  test('are separate from those of other hosts, ports and applications that leave at the same time', () => {
    const all = [['10.0.0.1:1'], ['10.0.0.1:2'], ['10.0.0.2:1'], ['10.0.0.1:3', 'pay']].map(
      ([address, name]) => eight('delete', address!, name),
    );
    expect(instances(all[0]!.flatMap((_, service) => all.map((one) => one[service]!)))).toEqual([
      'pay 10.0.0.1:3 left 8',
      'shop 10.0.0.2:1 left 8',
      'shop 10.0.0.1:2 left 8',
      'shop 10.0.0.1:1 left 8',
    ]);
  });

  test('are one row for each start and stop', () => {
    const restart = [...eight('delete', '10.0.0.1:1'), ...eight('create', '10.0.0.1:1')];
    const rows = ['shop 10.0.0.1:1 joined 8', 'shop 10.0.0.1:1 left 8'];
    expect(instances([...restart, ...restart, ...restart])).toEqual([...rows, ...rows, ...rows]);
  });

  test('exclude a later deletion, and that of another client', () => {
    const other = remove(url(8, '10.0.0.1:1'), { client: '10.9.9.9' });
    const later = remove(url(9, '10.0.0.1:1'), { afterMs: pauseMaxMs.instance + 1 });
    const groups = groupChanges(itemsOf([...eight('delete', '10.0.0.1:1'), other, later]));
    expect(groups.map(({ kind }) => kind)).toEqual(['single', 'single', 'instance']);
  });
});

test('sequential znodes are grouped by their name pattern', () => {
  const create = (path: string): Draft => ({ kind: 'create', path });
  const items = [1, 2, 3].map((one) => create(`/q/item-000000000${one}`));
  const locks = [1, 2, 3].map((one) => create(`/l/_c_${String(one).repeat(36)}-lock-000000000${one}`));
  expect(summary([...items, ...locks])).toEqual(['repeats /l/*lock-* 3', 'repeats /q/item-* 3']);
});

test('a group keeps its key while it grows, and running counters keep their order', () => {
  const both = [set('/a'), set('/b'), set('/a'), set('/b'), set('/a'), set('/b')];
  const keys = (drafts: readonly Draft[]) => groupChanges(itemsOf(drafts)).map(({ key }) => key);
  expect(keys([...both, set('/a')])).toEqual(keys(both));
});

test('concurrent series are sorted by the minute that they show, and those of one path are neighbours', () => {
  const round = [set('/a'), set('/b'), set('/c'), set('/b', { session: '0x2' })];
  const groups = groupChanges(itemsOf([...round, ...round, ...round, set('/c', { afterMs: 59_990 })]));
  expect(groups.map(({ subject }) => subject)).toEqual(['/c', '/a', '/b', '/b']);
  expect(groups.slice(1).map((group, index) => shareHeading(groups[index]!, group))).toEqual([
    false,
    false,
    true,
  ]);
  expect(groupChanges(itemsOf(times(3, set('/a'))))[0]!.isConcurrent).toBeUndefined();
});

test('the last writer of a znode is listed first, also below a single change', () => {
  const round = [set('/a'), set('/a', { session: '0x2' }), set('/b')];
  const groups = groupChanges(itemsOf([...round, ...round, ...round, set('/c')]));
  expect(groups.map(({ subject, items }) => `${subject} ${rowOf(items[0]).session}`)).toEqual([
    '/c 0x1',
    '/a 0x2',
    '/a 0x1',
    '/b 0x1',
  ]);
});

test('counts writes that the history dropped only if no other session could have made them', () => {
  const thinned = [set('/n'), set('/n', { recorded: { ...recorded, thinned: 58 } }), set('/n')];
  const count = (drafts: readonly Draft[], hasAllAuthors: boolean, hasOlder = false) => {
    const items = itemsOf(drafts);
    return changeCountOf(groupChanges(items)[0]!, { items, hasAllAuthors, hasOlder });
  };
  expect(count(thinned, true)).toEqual({ repeats: 61, hasMore: false });
  expect(count(thinned, true, true)).toEqual({ repeats: 61, hasMore: true });
  expect(count(thinned, false)).toEqual({ repeats: 3, hasMore: true });
  expect(count([set('/n', { session: '0x2' }), ...thinned], true)).toEqual({ repeats: 3, hasMore: true });
});

describe('for any changes', () => {
  const draft = fc.record({
    kind: fc.constantFrom('set', 'delete', 'delete', 'delete', 'create'),
    path: fc.constantFrom('/a', '/ab', '/a/b', '/a/b/c', '/a/n0000000001', '/a/n0000000002'),
    session: fc.constantFrom('0x1', '0x1', '0x1', '0x2'),
    undoneBy: fc.constantFrom(null, null, null, null, 9),
    outcome: fc.constantFrom('done', 'done', 'done', 'done', 'failed'),
    afterMs: fc.oneof({ weight: 12, arbitrary: fc.nat(50) }, { weight: 1, arbitrary: fc.nat(900_000) }),
  });
  const rare = fc.constantFrom<Draft>(
    { kind: 'gap', path: '/' },
    { kind: 'deleteTree', path: '/a', items: 3 },
  );
  const drafts = fc.array(fc.oneof({ weight: 30, arbitrary: draft }, { weight: 1, arbitrary: rare }), {
    maxLength: 80,
    size: 'max',
  });
  const check = (holds: (items: ChangeItem[]) => void): Promise<void> =>
    fc.assert(
      fc.property(drafts, (some) => holds(itemsOf(some))),
      { seed: 26, numRuns: 300 },
    );

  test('nothing is lost or listed twice, and keys are unique', () =>
    check((items) => {
      const groups = groupChanges(items);
      const ids = groups.flatMap((group) => group.items.map((item) => rowOf(item).id));
      expect(ids.sort((one, other) => other - one)).toEqual(items.map((item) => rowOf(item).id));
      expect(new Set(groups.map(({ key }) => key)).size).toBe(groups.length);
    }));

  test('a row’s summary is true of every change in it', async () => {
    const seen = new Set<string>();
    await check((items) => {
      for (const { kind, subject, items: members } of groupChanges(items)) {
        seen.add(kind);
        const [first, ...others] = members.map(rowOf) as [ChangeRow, ...ChangeRow[]];
        if (kind === 'single') expect([subject, others]).toEqual([first.path, []]);
        if (kind === 'repeats') expect(members.length).toBeGreaterThanOrEqual(repeatsMin);
        if (kind === 'subtree')
          expect(first).toMatchObject({ kind: 'delete', outcome: 'done', path: subject });
        others.forEach((row, index) => {
          const { session, undoneBy, outcome } = first;
          expect(row).toMatchObject({ kind: first.kind, session, undoneBy, outcome, items: null });
          const path = kind === 'subtree' ? `^${subject}/` : `^${subject.replace('*', '\\d{10}')}$`;
          expect(row.path).toMatch(new RegExp(path));
          const newer = rowOf(members[index]!);
          expect(row.id).toBeLessThan(newer.id);
          expect(newer.at - row.at).toBeLessThanOrEqual(pauseMaxMs[kind as 'repeats' | 'subtree']);
        });
        const oldest = rowOf(members.at(-1)!).id;
        const gaps = items
          .map(rowOf)
          .filter((row) => row.kind === 'gap' && row.id > oldest && row.id < first.id);
        expect(gaps).toEqual([]);
      }
    });
    expect([...seen].sort()).toEqual(['repeats', 'single', 'subtree']);
  });

  test('a row is never above one that began after it ended', () =>
    check((items) => {
      let endedFirstAt = Infinity;
      for (const group of groupChanges(items)) {
        expect(group.items.at(-1)!.at).toBeLessThanOrEqual(endedFirstAt);
        endedFirstAt = Math.min(endedFirstAt, group.items[0].at);
      }
    }));
});
