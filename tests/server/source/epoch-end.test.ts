import { expect, test } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { parentPath } from '@/lib/protocol/path';
import {
  commitOf,
  uncertainEnd,
  type EpochEvidence,
  type LaterStat,
  type LaterTree,
  type LoggedChange,
  type LoggedEntry,
} from '@/server/source/epoch-end';
import { Random } from '../../sim/random';

/** A model of one epoch and its end, which knows the entries that the ensemble kept. */

type Tree = Map<string, LaterStat>;

const first = 0x1_0000_0000n;
const second = 0x2_0000_0000n;
const paths = ['/a', '/b', '/a/x', '/a/y', '/b/x'];
const born = (zxid: bigint): LaterStat => ({ czxid: zxid, mzxid: zxid, pzxid: zxid, aversion: 0 });

/** Applies a random valid change. */
function change(tree: Tree, zxid: bigint, random: Random): LoggedChange {
  const path = random.pick(paths.filter((one) => tree.has(parentPath(one))));
  const old = tree.get(path);
  const parent = parentPath(path);
  const isLeaf = ![...tree.keys()].some((other) => other.startsWith(`${path}/`));
  const kind = old ? random.pick(['set', 'acl', isLeaf ? 'delete' : 'set'] as const) : 'create';
  if (kind === 'create' || kind === 'delete') tree.set(parent, { ...tree.get(parent)!, pzxid: zxid });
  if (old === undefined) tree.set(path, born(zxid));
  else if (kind === 'delete') tree.delete(path);
  else tree.set(path, kind === 'set' ? { ...old, mzxid: zxid } : { ...old, aversion: old.aversion + 1 });
  return { path, kind, version: tree.get(path)?.aversion ?? 0 };
}

function laterTree(tree: Tree): LaterTree {
  const zxids = [...tree.values()].flatMap(({ czxid, mzxid, pzxid }) => [czxid, mzxid, pzxid]);
  const newestZxid = zxids.reduce((max, zxid) => (zxid > max && zxid < second ? zxid : max), 0n);
  const olderZnodes = [...tree.values()].filter(({ czxid }) => czxid > 0n && czxid < second).length;
  return { epoch: 2, olderZnodes, newestZxid, statOf: (path) => tree.get(path) };
}

/** The leader has a quorum for the first `committed` entries. After that it may be paused once, and soon resigns. */
function lead(random: Random, committed: number, count: number) {
  const tree: Tree = new Map([['/', born(0n)]]);
  const entries = [] as LoggedEntry[];
  const trees = [new Map(tree)];
  const pausedAt = random.int(committed, count);
  let timeMs = 0;
  while (entries.length < count) {
    const index = entries.length;
    const zxid = first + BigInt(index + 1);
    timeMs += index < committed ? random.pick([1, 1_000, 4 * minuteMs]) : random.int(0, 3_000);
    if (index === pausedAt) timeMs += 60 * minuteMs;
    const open = entries.filter(({ role }) => role === 'open');
    const known = open.filter((entry) => entry.zxid <= first + BigInt(committed));
    const previous = entries.at(-1);
    const write = (session: bigint, role: LoggedEntry['role']): number =>
      entries.push({ zxid, timeMs, session, role, changes: [change(tree, zxid, random)] });
    // The client of a local session sends more requests without waiting for the upgrade.
    if (previous?.role === 'open' && random.chance(0.3)) write(previous.session, 'upgrade');
    else if (previous?.role === 'upgrade') write(previous.session, 'request');
    else if (open.length > 0 && random.chance(0.1)) write(random.pick(open).session, 'server');
    else if (known.length > 0 && random.chance(0.8)) write(random.pick(known).session, 'request');
    else entries.push({ zxid, timeMs, session: zxid, role: 'open', changes: [] });
    trees.push(new Map(tree));
  }
  return { entries, trees };
}

function scenario(seed: number) {
  const random = new Random(seed);
  const committed = random.int(2, 25);
  const { entries, trees } = lead(random, committed, committed + random.int(0, 8));
  // The next leader may have logged more than was committed, and then commits that too.
  const kept = random.int(committed, entries.length);
  const rejoin = random.pick(['never', 'truncated', 'snapshot', 'snapshot', 'damagedSnapshot'] as const);
  const logged = Math.min(
    random.pick([entries.length, committed - 1]),
    rejoin === 'truncated' ? kept : Infinity,
  );
  const snapshots = [0n];
  if (random.chance(0.3)) snapshots.push(first + BigInt(random.int(1, Math.min(committed, logged))));
  // It was elected again, and took a snapshot, but got no quorum.
  if (random.chance(0.2)) snapshots.push(first + BigInt(logged));
  const tree = trees[kept]!;
  const missed = rejoin === 'truncated' ? 0 : random.pick([0, 1, 3, 30]);
  const isPurged = rejoin === 'snapshot' && random.chance(0.2);
  const written = missed + (isPurged ? 5 : 0);
  for (let counter = 1; counter <= written; counter += 1) change(tree, second + BigInt(counter), random);
  if (isPurged) snapshots.length = 0;
  if (rejoin !== 'never' && rejoin !== 'truncated') snapshots.push(second + BigInt(written));
  const hasNext = rejoin === 'truncated' || (rejoin !== 'never' && random.chance(0.8));
  const evidence: EpochEvidence = {
    entries: entries.slice(0, logged),
    snapshots,
    next: hasNext ? { zxid: second + BigInt(missed + 1), hasSameTree: null } : null,
    isSuperseded: false,
    later: rejoin === 'snapshot' ? laterTree(tree) : null,
  };
  return { evidence, rejoin, lastKept: first + BigInt(kept) };
}

test('no dropped entry is certain, and no kept entry is dropped, in 3,000 generated epochs', () => {
  const counts: Record<string, number> = {};
  const wrong: string[] = [];
  for (let seed = 1; seed <= 3_000; seed += 1) {
    const { evidence, rejoin, lastKept } = scenario(seed);
    const end = uncertainEnd(evidence);
    if (end !== null && (rejoin === 'truncated' || end.isInterrupted === (rejoin === 'never')))
      wrong.push(`seed ${seed}: ${rejoin}`);
    for (const { zxid } of evidence.entries) {
      const result = `${zxid <= lastKept ? 'kept' : 'lost'} ${commitOf(end ? [end] : [], zxid)}`;
      counts[result] = (counts[result] ?? 0) + 1;
      if (result === 'lost certain' || result === 'kept dropped') wrong.push(`seed ${seed}: ${result}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(counts['lost dropped']).toBeGreaterThan(200);
  expect(counts['lost uncertain']).toBeGreaterThan(200);
  expect(counts['kept uncertain']).toBeLessThan(counts['kept certain']! / 3);
});

const set = (path: string): LoggedChange[] => [{ path, kind: 'set', version: 0 }];

/** Ten writes of an old session to /a, a second apart, at the very end of the logs. */
function endOf(
  parts: Record<number, Partial<LoggedEntry>>,
  more: Partial<EpochEvidence> = {},
  epoch = first,
) {
  const entries = Array.from({ length: 10 }, (_, index): LoggedEntry => {
    const zxid = epoch + BigInt(index + 1);
    return {
      zxid,
      timeMs: index * 1_000,
      session: 1n,
      role: 'request',
      changes: set('/a'),
      ...parts[index + 1],
    };
  });
  return uncertainEnd({ entries, snapshots: [0n], next: null, isSuperseded: false, later: null, ...more });
}

test('each kind of proof shortens the uncertain end', () => {
  expect(endOf({})).toMatchObject({ from: first + 1n, to: first + 10n, isInterrupted: false });
  expect(endOf({}, { isSuperseded: true })).toMatchObject({ isInterrupted: true });
  expect(endOf({}, { snapshots: [first + 4n] })?.from).toBe(first + 5n);
  expect(endOf({ 6: { session: 2n, role: 'open' }, 9: { session: 2n } })?.from).toBe(first + 7n);
  expect(endOf({ 9: { timeMs: 6 * minuteMs }, 10: { timeMs: 12 * minuteMs } })?.from).toBe(first + 9n);
  expect(endOf({ 1: { changes: [] } })).toMatchObject({ from: first + 1n, firstChange: first + 2n });
  expect(endOf({}, { next: { zxid: second + 9n, hasSameTree: true } })).toBeNull();
  expect(endOf({}, { next: { zxid: second + 1n, hasSameTree: false } })).not.toBeNull();
  expect(endOf({}, {}, 0n)).toBeNull();
});

test('the later tree of an ensemble that lost data or was rebuilt drops nothing', () => {
  const tree: Tree = new Map([['/a', { ...born(first), mzxid: first + 3n }]]);
  const more = { snapshots: [0n, second], later: laterTree(tree) };
  expect(endOf({}, more)).toMatchObject({ from: first + 4n, droppedFrom: first + 4n });
  const proof = { 6: { session: 2n, role: 'open', changes: [] }, 9: { session: 2n } } as const;
  expect(endOf(proof, more)).toMatchObject({ from: first + 7n, droppedFrom: null });
  const rebuilt = { ...more, later: { ...more.later, epoch: 10_001 } };
  expect(endOf({}, rebuilt)).toMatchObject({ from: first + 1n, droppedFrom: null });
  const creates = Array.from(
    { length: 10 },
    (_, at) => ({ path: `/a/${at}`, kind: 'create', version: 0 }) as const,
  );
  expect(endOf({ 10: { changes: creates } }, more)).toMatchObject({ droppedFrom: null });
  const large = { ...more, later: { ...more.later, olderZnodes: 11 } };
  expect(endOf({ 10: { changes: creates } }, large)).toMatchObject({ droppedFrom: first + 4n });
});
