import { expect, test } from 'vitest';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import type { WaitedLock } from '@/lib/services/ensemble/locks/lock-monitor';
import { factsWith } from '../../../../support/facts';

const now = 10_000_000;

interface Given {
  readonly path?: string;
  readonly waiting?: number;
  readonly isOwnerless?: boolean;
  readonly holder?: Partial<WaitedLock['holder']>;
}

const lock = ({ path = '/ledger', waiting = 5, isOwnerless = false, holder = {} }: Given): WaitedLock => ({
  key: path,
  path,
  wait: { since: now - 60_000, waiting, isCrowd: waiting >= 5, isOwnerless, isSteady: true },
  holder: {
    value: 'ledger-0',
    znode: 'lock-0000000001',
    owner: 7n,
    address: '10.0.0.7:50123',
    isEnding: false,
    ...holder,
  },
});

const judged = (...locks: Given[]) => diagnose(factsWith({ now, trails: [], locks: locks.map(lock) }));

test.each<[string, Given]>([
  ['ledger-0 at 10.0.0.7 holds /ledger, and 5 clients are waiting for it', {}],
  ['10.0.0.7 holds /ledger, and 5 clients are waiting for it', { holder: { value: null } }],
  ['0x7 holds /ledger, and 5 clients are waiting for it', { holder: { value: null, address: null } }],
  [
    '10.0.0.7 worker holds /ledger, and 1 client is waiting for it',
    { waiting: 1, holder: { value: '10.0.0.7 worker' } },
  ],
  ['ledger-0 at 10.0.0.7 holds /aU+202Eb, and 5 clients are waiting for it', { path: '/a\u202eb' }],
  [
    'No client can acquire /ledger: the persistent znode lock-0000000001 is first in line, and 5 clients are waiting',
    { isOwnerless: true },
  ],
])('%s', (sentence, given) =>
  expect(judged(given).map((problem) => sentenceOf(problem))).toEqual([sentence]),
);

test('five waiters are a warning, and three are a note', () => {
  expect(judged({}).map(({ tone }) => tone)).toEqual(['warn']);
  expect(judged({ waiting: 3 }).map(({ tone }) => tone)).toEqual(['note']);
});

test('reports only the lock with the most waiters, and counts the others', () => {
  const [problem, ...others] = judged({ path: '/a' }, { path: '/b', waiting: 9 }, { path: '/c', waiting: 2 });
  expect(others).toEqual([]);
  expect(problem).toMatchObject({ value: 9, origin: { place: { path: '/b' } } });
  expect(sentenceOf(problem!)).toContain('9 clients are waiting for it (also at 1 other lock)');
});

test('a deadlock ranks first and names its clients and locks', () => {
  const circles = [
    { since: now - 90_000, paths: ['/left', '/right'], clients: ['10.0.0.7:1', '10.0.0.8:2'] },
  ];
  const [first] = diagnose(factsWith({ now, trails: [], deadlocks: circles, locks: [lock({})] }));
  expect(sentenceOf(first!)).toBe(
    'Deadlock: 2 clients (10.0.0.7:1, 10.0.0.8:2) are waiting for each other at /left, /right',
  );
  expect(first).toMatchObject({ tone: 'warn', since: now - 90_000 });
});

test('does not report a lock whose holder’s session is about to expire', () => {
  expect(judged({ holder: { isEnding: true } })).toEqual([]);
});
