import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { periodGapMaxMs, sinceOf, trackPeriods, type Period } from '@/lib/services/health/periods/periods';

/** From when to when problems held, told from what is wrong at each look. */

const start = Date.UTC(2026, 10, 22, 12, 0, 0);
const slow = (since: number, value = 500): Problem => ({
  ...{ kind: 'slowDisk', tone: 'warn', member: 'zk1:2181', since, value, against: 4, isCertain: true },
});

/** Looks every 10 s; what is true at a place in `found` holds at that look. All periods there ever were, the oldest first. */
function follow(found: readonly boolean[], stepMs = 10_000): Period[] {
  const all = new Map<number, Period>();
  let followed: Period[] = [];
  let since = 0;
  found.forEach((holds, index) => {
    const now = start + index * stepMs;
    if (holds && found[index - 1] !== true) since = now;
    followed = trackPeriods(followed, holds ? [slow(since)] : [], now);
    for (const period of followed) all.set(period.began, period);
  });
  return [...all.values()].sort((left, right) => left.began - right.began);
}

const spans = (periods: readonly Period[]) =>
  periods.map(({ began, ended }) => [began - start, ended === null ? null : ended - start]);

test('a problem has one begin and one end, also when it is absent for a moment', () => {
  const found = [false, true, true, false, true, ...Array<boolean>(9).fill(false)];
  expect(spans(follow(found))).toEqual([[10_000, 40_000]]);
});

test('its end is known at the first look that does not find it, and taken back when it goes on', () => {
  expect(spans(follow([true, true, false]))).toEqual([[0, 10_000]]);
  expect(spans(follow([true, true, false, true]))).toEqual([[0, null]]);
});

test('it keeps its worst figures and its first begin, however far back the readings reach later', () => {
  const first = trackPeriods([], [slow(start - 20_000, 500)], start);
  const worst = trackPeriods(first, [slow(start - 10_000, 1_500)], start + 10_000);
  const [period] = trackPeriods(worst, [slow(start, 300)], start + 20_000);
  expect(period).toMatchObject({ began: start - 20_000, seen: start + 20_000, problem: { value: 1_500 } });
});

test('what is compared with a day ago begins when it is found', () => {
  const grown: Problem = { ...slow(start - 86_400_000), kind: 'moreZnodes', member: null };
  expect(trackPeriods([], [grown], start)[0]?.began).toBe(start);
});

test('after a long pause of the console the old period ends where it was last seen, and another begins', () => {
  const before = trackPeriods([], [slow(start)], start);
  const later = start + 3_600_000;
  const after = trackPeriods(before, [slow(later - 5_000)], later);
  expect(spans(after)).toEqual([
    [3_595_000, null],
    [0, 0],
  ]);
  expect(spans(trackPeriods(after, [slow(later)], later + 10_000))).toEqual([[3_595_000, null]]);
});

test('a problem keeps its start over a restart of the console, on the timeline and on the pages', () => {
  const stored = trackPeriods([], [slow(start - 7_200_000)], start);
  const after = (downtimeMs: number, sinceMs = 1_000) => {
    const startedAt = start + downtimeMs;
    const [found, now] = [slow(startedAt + sinceMs), startedAt + sinceMs + 5_000];
    const [period] = trackPeriods(stored, [found], now, startedAt);
    expect(sinceOf(found, stored, now, startedAt)).toBe(period!.began);
    return period!.began - start;
  };
  expect([after(5_000), after(600_000)]).toEqual([-7_200_000, -7_200_000]);
  // After a long downtime, or long after the start, it may be another occurrence.
  expect([after(3_600_000), after(5_000, 200_000)]).toEqual([3_601_000, 205_000]);
});

test('the start of a problem with one znode is not given to a problem with another', () => {
  const at = (path: string, since: number): Problem => ({
    ...{ ...slow(since), kind: 'quotaDataNearLimit', member: null },
    origin: { place: { path, count: 0, watches: null }, client: null },
  });
  const tracked = trackPeriods([], [at('/hidden', start)], start);
  const later = start + 30_000;
  expect(sinceOf(at('/hidden', later), tracked, later, 0)).toBe(start);
  expect(sinceOf(at('/own', later), tracked, later, 0)).toBe(later);
});

test('periods of one problem never overlap, and cover each look at which it held', () => {
  fc.assert(
    fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 60 }), (found) => {
      const all = follow(found);
      all.forEach(({ began }, index) => {
        const before = all[index - 1];
        if (before !== undefined) expect(began - before.seen).toBeGreaterThan(periodGapMaxMs);
      });
      found.forEach((holds, index) => {
        const now = start + index * 10_000;
        if (holds) expect(all.some(({ began, seen }) => began <= now && seen >= now)).toBe(true);
      });
    }),
    { seed: 3 },
  );
});
