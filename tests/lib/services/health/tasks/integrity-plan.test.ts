import { expect, test } from 'vitest';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { IntegrityPlan } from '@/lib/services/health/tasks/integrity-plan';

const seen = (file: string, mib: number, version = '1') => ({ file, bytes: mib * 2 ** 20, version });

test('checks a changing file a thousandth of the time, and an unchanged one weekly', () => {
  const plan = new IntegrityPlan();
  plan.note(seen('a', 1), { file: 'a', integrity: 'sound', ms: 600 }, 0);
  const isDue = (version: string, now: number) => plan.next([seen('a', 1, version)], now).length > 0;
  expect([isDue('2', 9 * minuteMs), isDue('2', 10 * minuteMs)]).toEqual([false, true]);
  expect([isDue('1', 6 * dayMs), isDue('1', 7 * dayMs)]).toEqual([false, true]);
});

test('each run is bounded, and every file gets its turn', () => {
  const plan = new IntegrityPlan();
  const files = [seen('large', 900), seen('a', 30), seen('b', 30), seen('c', 30)];
  const runs = [1, 2, 3, 4].map((now) =>
    plan
      .next(files, now)
      .map((one) => (plan.note(one, { ...one, integrity: 'sound', ms: 1 }, now), one.file)),
  );
  expect(runs).toEqual([['large'], ['a', 'b'], ['c'], []]);
});

test('a file that cannot be read keeps its last result', () => {
  const plan = new IntegrityPlan();
  const results = (['unread', 'damaged', 'unread', 'damaged', 'sound'] as const).map((integrity, now) => {
    plan.note(seen('a', 1), { file: 'a', integrity, ms: 1 }, now);
    return plan.damagedSince('a');
  });
  expect(results).toEqual([null, 1, 1, 1, null]);
});
