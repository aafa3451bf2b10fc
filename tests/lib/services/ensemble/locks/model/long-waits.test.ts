import { expect, test } from 'vitest';
import type { HeldLock } from '@/lib/services/ensemble/locks/model/deadlocks';
import { lockUseOf, longWaitOf } from '@/lib/services/ensemble/locks/model/long-waits';
import { queuesOf } from '@/lib/services/ensemble/locks/model/queue';
import {
  advanceLockUse,
  updateLockUses,
  lockKeyOf,
  type LockUse,
  type LockUses,
} from '@/lib/services/ensemble/locks/model/uses';

const second = 1_000;
const hour = 3_600 * second;
const hex = 'a3df6dd0e6e94e5cbc8d0ccc82f7d8a9';

interface Line {
  readonly path?: string;
  readonly kind?: string;
  /** The sequence number of the holder's znode. */
  readonly first?: number;
  readonly waiting: number;
  /** The first znode is persistent, so no session owns it. */
  readonly isOwnerless?: boolean;
}

function line({ path = '/ledger/close', kind = `${hex}__lock__`, ...rest }: Line): HeldLock {
  const { first = 0, waiting, isOwnerless = false } = rest;
  const candidates = Array.from({ length: waiting + 1 }, (_, place) => ({
    name: `${kind}${String(first + place).padStart(10, '0')}`,
    owner: place === 0 && isOwnerless ? 0n : BigInt(first + place + 1),
    createdAt: null,
  }));
  return { path, queue: queuesOf(candidates)[0]! };
}

interface Times {
  /** How long ago each znode was created. */
  readonly holder: number;
  readonly waiting: number;
  readonly parent?: number;
}

/** Simulates one reading of the queue `seen` ms ago and another now, with the ages of its znodes. */
function used(lock: HeldLock, now: number, times: Times, seen = 30 * second): LockUses {
  const first = updateLockUses(new Map(), [lock], now - seen);
  const [key, use] = [...updateLockUses(first, [lock], now)][0]!;
  const ages = {
    holder: lock.queue.entries[0]!.name,
    waiting: lock.queue.entries.find(({ holds }) => !holds)?.name ?? null,
    holderSince: now - times.holder,
    waitingSince: now - times.waiting,
    parentSince: now - (times.parent ?? times.holder),
  };
  return new Map([[key, { ...use, ages }]]);
}

const now = 1_000 * hour;
const waitOf = (uses: LockUses, at = now) => longWaitOf([...uses.values()][0]!, uses, at);
const minute = { holder: 300 * second, waiting: 60 * second };

test('reports a one-minute wait, and flags five waiters as a crowd but not two', () => {
  const wait = { since: now - 60 * second, waiting: 5, isCrowd: true, isOwnerless: false, isSteady: true };
  expect(waitOf(used(line({ waiting: 5 }), now, minute))).toEqual(wait);
  expect(waitOf(used(line({ waiting: 2 }), now, minute))).toMatchObject({ waiting: 2, isCrowd: false });
});

test.each<[string, Line, Times]>([
  ['only one client waits', { waiting: 1 }, minute],
  ['the waiters have just arrived', { waiting: 5 }, { holder: hour, waiting: 20 * second }],
  ['the path indicates an election', { path: '/billing/leader', waiting: 5 }, minute],
  ['the parent path indicates an election', { path: '/elections/billing', waiting: 5 }, minute],
  ['a latch', { kind: '_c_25f02f19-a4e2-4c2e-8421-8c532014ad12-latch-', waiting: 5 }, minute],
  ['nodes of no known recipe', { path: '/workers', kind: 'n_', waiting: 5 }, minute],
  ['the leases of a semaphore', { kind: 'lease-', waiting: 5 }, minute],
  ['the internal lock of a kazoo semaphore', { path: '/seats-__lock__', waiting: 5 }, minute],
  ['standbys have waited for weeks', { waiting: 6 }, { holder: 500 * hour, waiting: 499 * hour }],
  ['a few standbys have waited for hours', { waiting: 2 }, { holder: 3 * hour, waiting: 3 * hour }],
  [
    'a turn usually takes a minute',
    { first: 100, waiting: 5 },
    { holder: 2 * 60 * second, waiting: 100 * second, parent: 102 * 60 * second },
  ],
])('does not report a long wait: %s', (_, lock, times) => {
  expect(waitOf(used(line(lock), now, times))).toBe(null);
});

test('reports even a single waiter after a minute if the lock usually changes hands in seconds', () => {
  const times = { holder: 90 * second, waiting: 80 * second, parent: 1_000 * second };
  expect(waitOf(used(line({ first: 200, waiting: 1 }), now, times))).toMatchObject({ waiting: 1 });
});

test('does not report waiters on the internal lock of a Curator semaphore', () => {
  const gate = line({ path: '/seats/locks', kind: 'lock-', waiting: 5 });
  const alone = used(gate, now, minute);
  expect(waitOf(alone)).not.toBe(null);
  const seats = line({ path: '/seats/leases', kind: 'lease-', waiting: 0 });
  const uses = new Map([...alone, [lockKeyOf(seats), {} as LockUse]]);
  expect(waitOf(uses)).toBe(null);
});

test('a wait is not marked as steady if its holder was only just observed', () => {
  expect(waitOf(used(line({ waiting: 5 }), now, minute, 5 * second))).toMatchObject({ isSteady: false });
});

test('reports a persistent znode at the head of a queue, even in an old election', () => {
  const blocked = line({ path: '/billing/leader', waiting: 1, isOwnerless: true });
  expect(waitOf(used(blocked, now, minute))).toMatchObject({ isOwnerless: true, waiting: 1 });
  expect(waitOf(used(blocked, now, { holder: 900 * hour, waiting: 800 * hour }))).not.toBe(null);
});

test('with usual hold times of ten minutes, reports a wait after forty minutes but not twenty', () => {
  const turnMs = 600 * second;
  let at = now;
  let uses = updateLockUses(new Map(), [line({ waiting: 5 })], at);
  for (const first of [1, 2, 3, 4]) {
    at += turnMs;
    uses = updateLockUses(uses, [line({ first, waiting: 5 })], at);
  }
  const [key, use] = [...uses][0]!;
  const { name } = use.queue.entries[0]!;
  const hidden = { holderSince: null, waitingSince: null, parentSince: null };
  const after = (ms: number) => {
    const next = {
      ...advanceLockUse(use, use.queue, at + ms),
      ages: { holder: name, waiting: null, ...hidden },
    };
    return longWaitOf(next, new Map([[key, next]]), at + ms);
  };
  expect(after(2 * turnMs)).toBe(null);
  expect(after(4 * turnMs)).toMatchObject({ since: at, isCrowd: true });
});

test('dates a wait from the creation of its znodes, not from when they were first seen', () => {
  const first = updateLockUses(new Map(), [line({ waiting: 0 })], now - 60 * second);
  const next = updateLockUses(first, [line({ first: 1, waiting: 5 })], now - 30 * second);
  const uses = used(line({ first: 1, waiting: 5 }), now, { holder: 59 * second, waiting: 58 * second });
  const { ages } = [...uses.values()][0]!;
  const use = { ...[...updateLockUses(next, [line({ first: 1, waiting: 5 })], now).values()][0]!, ages };
  expect(longWaitOf(use, uses, now)).toMatchObject({ since: now - 58 * second });
});

test.each([
  ['/locks/nightly-report', `${hex}-exclusive-lock-`, 'lock'],
  ['/election', `${hex}-exclusive-lock-`, 'election'],
  ['/election', `${hex}-shared-lock-`, 'readWrite'],
  ['/ledger', '__WRIT__', 'readWrite'],
  ['/ledger', 'latch-', 'election'],
  ['/app/leader', 'n_', 'election'],
  ['/leaderboard', 'n_', 'plain'],
])('the queue at %s with names like %s is shown as %s', (path, kind, use) => {
  expect(lockUseOf(line({ path, kind, waiting: 2 }))).toBe(use);
});
