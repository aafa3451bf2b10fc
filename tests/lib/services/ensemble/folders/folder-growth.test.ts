import { expect, test } from 'vitest';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { folderGrowth } from '@/lib/services/ensemble/folders/folder-growth';
import type { FolderRow } from '@/lib/services/ensemble/folders/folder-store';
import { totalBytes } from '@/lib/services/ensemble/folders/reported-sizes';
import { Random } from '../../../../sim/random';

const mib = 1_048_576;
const step = 64 * mib;
const readingMs = 10 * minuteMs;
const seeds = Array.from({ length: 24 }, (_, index) => index + 1);
const sum = (files: readonly number[]) => files.reduce((all, bytes) => all + bytes, 0);

interface Verdict {
  readonly at: number;
  readonly total: number;
  readonly growth: ReturnType<typeof folderGrowth>;
}

/**
 * Simulates a new member whose tree may grow. Each snapshot starts a preallocated log, and a purge keeps three
 * snapshots and the logs that they need. Growth is evaluated every two hours.
 */
function simulate(seed: number, days: number, purgesAt: (at: number) => boolean): Verdict[] {
  const random = new Random(seed);
  const isShared = random.chance(0.5);
  const readingsPerSnapshot = random.pick([1, 3, 12, 20]);
  const logPerReading = (random.pick([1, 20, 150]) * mib) / readingsPerSnapshot;
  const treePerReading = random.pick([0, 0, mib]);
  let tree = random.pick([1, 50, 500]) * mib;
  let snapshots = [tree];
  let logs = [1];
  const rows: FolderRow[] = [];
  const verdicts: Verdict[] = [];
  for (let at = 0; at <= days * dayMs; at += readingMs) {
    tree += treePerReading;
    logs.push(logs.pop()! + logPerReading);
    if ((at / readingMs + seed) % readingsPerSnapshot === 0) {
      snapshots = [...snapshots, tree];
      logs = [...logs, 1];
    }
    if (purgesAt(at)) {
      snapshots = snapshots.slice(-3);
      logs = logs.slice(-4);
    }
    const data = sum(snapshots);
    const log = sum(logs.map((bytes) => Math.ceil(bytes / step) * step));
    const [dataDirSize, dataLogSize] = isShared ? [data + log, data + log] : [data, log];
    rows.push({ member: 'zk1', at, seen: at, dataDirSize, dataLogSize, isShared });
    if (at % (2 * hourMs) === 0) verdicts.push({ at, total: data + log, growth: folderGrowth(rows, tree) });
  }
  return verdicts;
}

test('folders without purging are reported after a day, with their size and rate', () => {
  for (const seed of seeds) {
    const verdicts = simulate(seed, 3, () => false);
    for (const { at, total, growth } of verdicts) {
      if (at <= dayMs) expect(growth, `seed ${seed}`).toBeNull();
      if (at >= dayMs + 6 * hourMs) expect(growth, `seed ${seed}`).toMatchObject({ bytes: total });
    }
    const first = verdicts[0]!;
    const last = verdicts.at(-1)!;
    expect(last.growth!.needsAction, `seed ${seed}`).toBe(true);
    expect(last.growth!.bytesPerDay / ((last.total - first.total) / 3)).toBeCloseTo(1.04, 1);
  }
});

test.each([readingMs, hourMs, dayMs, dayMs + hourMs])(
  'a purge every %d ms needs no action, and is not reported once the ensemble has its snapshots',
  (everyMs) => {
    for (const seed of seeds) {
      const verdicts = simulate(seed, 4, (at) => (at + hourMs * (1 + (seed % 20))) % everyMs === 0);
      const wrong = verdicts.filter(
        ({ at, growth }) => growth !== null && (growth.needsAction || at > 2 * dayMs),
      );
      expect(wrong, `seed ${seed}`).toEqual([]);
    }
  },
);

test('a purge clears the report, and purging that stops is reported', () => {
  for (const seed of seeds) {
    const once = simulate(seed, 5, (at) => at === 2 * dayMs);
    const after = once.filter(({ at }) => at >= 2 * dayMs && at <= 3 * dayMs);
    expect(
      after.filter(({ growth }) => growth !== null),
      `seed ${seed}`,
    ).toEqual([]);
    expect(once.at(-1)!.growth?.needsAction, `seed ${seed}`).toBe(true);
    const stopped = simulate(seed, 4, (at) => at < dayMs && at % hourMs === 0);
    expect(stopped.at(-1)!.growth?.needsAction, `seed ${seed}`).toBe(true);
  }
});

/** One reading per hour. Null means that the hour has no reading. */
function hourly(hours: number, steps: (hour: number) => number | null): FolderRow[] {
  return Array.from({ length: hours + 1 }, (_, hour) => hour).flatMap((hour) => {
    const count = steps(hour);
    const at = hour * hourMs;
    if (count === null) return [];
    return [{ member: 'zk1', at, seen: at, dataDirSize: 500, dataLogSize: count * step, isShared: false }];
  });
}

test.each<[string, (hour: number) => number | null]>([
  ['a flat folder', () => 50],
  ['one step', (hour) => (hour < 5 ? 1 : 2)],
  ['the logs that a purge retains', (hour) => Math.floor(hour / 12)],
  ['one import', (hour) => Math.min(5, hour) * 20],
  ['growth of a few hours after a flat day', (hour) => Math.max(0, hour - 28) * 20],
  ['growth across a gap', (hour) => (hour === 30 ? null : hour)],
])('%s is not reported', (_, steps) => {
  expect(folderGrowth(hourly(48, steps), 0)).toBeNull();
});

test('growth starts at the last flat reading, and names the folder', () => {
  const rows = hourly(48, (hour) => Math.max(10, hour));
  expect(folderGrowth(rows, 0)).toMatchObject({
    since: 10 * hourMs,
    bytes: totalBytes(rows.at(-1)!),
    bytesPerDay: 24 * step,
    folder: 'dataLogSize',
  });
});

test('slow growth needs action only when it adds up, and weekly purging only when overdue', () => {
  const needsAction = (hours: number, steps: (hour: number) => number) =>
    folderGrowth(hourly(hours, steps), 0)?.needsAction;
  const daily = (hour: number) => Math.floor(hour / 24);
  expect([needsAction(6 * 24, daily), needsAction(17 * 24, daily)]).toEqual([false, true]);
  const weekly = (hour: number) => (hour < 336 ? hour % 168 : hour - 336);
  expect([needsAction(20 * 24, weekly), needsAction(23 * 24, weekly)]).toEqual([false, true]);
});
