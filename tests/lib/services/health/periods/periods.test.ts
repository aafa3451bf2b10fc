import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { periodGapMaxMs, sinceOf, trackPeriods, type Period } from '@/lib/services/health/periods/periods';

/** The start and end times of problems, derived from the problems that each check finds. */

const start = Date.UTC(2026, 10, 22, 12, 0, 0);
const slow = (since: number, value = 500): Problem => ({
  kind: 'slowDisk',
  tone: 'warn',
  member: 'zk1:2181',
  since,
  value,
  against: 4,
  isCertain: true,
});

/** Checks every 10 s; `found` says for each check whether the problem is present. Returns all periods, oldest first. */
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

test('keeps one period for a problem that disappears briefly', () => {
  const found = [false, true, true, false, true, ...Array<boolean>(9).fill(false)];
  expect(spans(follow(found))).toEqual([[10_000, 40_000]]);
});

test('ends a period at the first check without the problem, and reopens it if the problem returns', () => {
  expect(spans(follow([true, true, false]))).toEqual([[0, 10_000]]);
  expect(spans(follow([true, true, false, true]))).toEqual([[0, null]]);
});

test('a period keeps its worst values and its original start time', () => {
  const first = trackPeriods([], [slow(start - 20_000, 500)], start);
  const worst = trackPeriods(first, [slow(start - 10_000, 1_500)], start + 10_000);
  const [period] = trackPeriods(worst, [slow(start, 300)], start + 20_000);
  expect(period).toMatchObject({ began: start - 20_000, seen: start + 20_000, problem: { value: 1_500 } });
});

test('a problem based on a comparison with the previous day starts when it is detected', () => {
  const grown: Problem = { ...slow(start - 86_400_000), kind: 'moreZnodes', member: null };
  expect(trackPeriods([], [grown], start)[0]?.began).toBe(start);
});

test('after a long pause of the console, ends the old period when last seen and starts a new one', () => {
  const before = trackPeriods([], [slow(start)], start);
  const later = start + 3_600_000;
  const after = trackPeriods(before, [slow(later - 5_000)], later);
  expect(spans(after)).toEqual([
    [3_595_000, null],
    [0, 0],
  ]);
  expect(spans(trackPeriods(after, [slow(later)], later + 10_000))).toEqual([[3_595_000, null]]);
});

test('a problem keeps its start time across a console restart, on the timeline and on the pages', () => {
  const stored = trackPeriods([], [slow(start - 7_200_000)], start);
  const after = (downtimeMs: number, sinceMs = 1_000) => {
    const startedAt = start + downtimeMs;
    const found = slow(startedAt + sinceMs);
    const now = startedAt + sinceMs + 5_000;
    const [period] = trackPeriods(stored, [found], now, startedAt);
    expect(sinceOf(found, stored, now, startedAt)).toBe(period!.began);
    return period!.began - start;
  };
  expect([after(5_000), after(600_000)]).toEqual([-7_200_000, -7_200_000]);
  // After a long downtime, or long after the start, it may be another occurrence.
  expect([after(3_600_000), after(5_000, 200_000)]).toEqual([3_601_000, 205_000]);
});

test('does not reuse the start time of a problem for a problem with another znode', () => {
  const at = (path: string, since: number): Problem => ({
    ...slow(since),
    kind: 'quotaDataNearLimit',
    member: null,
    origin: { place: { path, count: 0, watches: null }, client: null },
  });
  const tracked = trackPeriods([], [at('/hidden', start)], start);
  const later = start + 30_000;
  expect(sinceOf(at('/hidden', later), tracked, later, 0)).toBe(start);
  expect(sinceOf(at('/own', later), tracked, later, 0)).toBe(later);
});

test('periods of one problem never overlap, and cover every check that found it', async () => {
  await fc.assert(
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
