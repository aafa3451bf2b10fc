import { expect, test } from 'vitest';
import { BackupCalendar } from '@/lib/config/backup-calendar';
import {
  dueAt,
  problemOf,
  type BackupRunHistory,
  type StoredBackupRun,
  type ScheduleSnapshot,
} from '@/lib/services/bulk/backups/due';
import { OutageRetries } from '@/lib/services/bulk/backups/outage-retries';
import { Random } from '../../../../sim/random';
import { wrongOffset } from '../../../../support/wrong-clock';

/** When a schedule's next backup is due, and when a missing backup is a problem. */

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const daily = BackupCalendar.of('daily at 02:30', 'UTC') as BackupCalendar;
const day = (date: number, hours = 2, minutes = 30): number => Date.UTC(2026, 4, date, hours, minutes);

const run = (at: number, fault: string | null = null): StoredBackupRun => ({
  at,
  endedAt: at + minuteMs,
  nodes: 3,
  unread: 0,
  bytes: 90,
  fault,
  file: fault === null ? `file-${at}` : null,
  paths: null,
});
const good = (at: number): BackupRunHistory => ({
  last: run(at),
  lastGood: run(at),
  lastComplete: run(at),
  failures: 0,
});
const failed = (at: number, failures: number): BackupRunHistory => ({
  last: run(at, 'The disk is full.'),
  lastGood: run(day(1)),
  lastComplete: run(day(1)),
  failures,
});
const none: BackupRunHistory = { last: null, lastGood: null, lastComplete: null, failures: 0 };

test('the first backup is due at once, later ones on schedule, and a missed one immediately', () => {
  expect(dueAt(daily, none, day(1, 10))).toBe(day(1, 10));
  expect(dueAt(daily, good(day(1)), 0)).toBe(day(2));
  // The console was down from the 1st to the 5th, so a single backup has been due since the 2nd.
  expect(dueAt(daily, good(day(1)), 0)).toBeLessThan(day(5));
  expect(dueAt(daily, good(day(5, 9)), 0)).toBe(day(6));
  // A schedule that was changed at noon does not catch up on that morning's backup.
  expect(dueAt(daily, good(day(1)), day(4, 12))).toBe(day(5));
});

test('retries a failure after ten minutes with backoff, and at the next scheduled time at the latest', () => {
  const waits = [1, 2, 3, 4, 5, 6, 7, 20].map((failures) => {
    const { last } = failed(day(2), failures);
    return (dueAt(daily, failed(day(2), failures), 0)! - last!.endedAt) / minuteMs;
  });
  expect(waits).toEqual([10, 20, 40, 80, 160, 320, 360, 360]);
  expect(dueAt(daily, failed(day(2, 1, 0), 20), 0)).toBe(day(2));
});

test('retries at once, but only once, when a failed schedule is edited', () => {
  const corrected = day(2, 3);
  expect(dueAt(daily, failed(day(2), 20), corrected)).toBe(corrected);
  expect(dueAt(daily, failed(corrected, 21), corrected)! - corrected).toBeGreaterThan(5 * hourMs);
  // The configuration file may have changed before the console started, so a failed backup is retried. A successful
  // backup is not repeated.
  expect(dueAt(daily, failed(day(2), 20), 0, corrected)).toBe(corrected);
  expect(dueAt(daily, good(day(2)), 0, corrected)).toBe(day(3));
});

test('reports a failed backup, a late backup or a missing file as a problem', () => {
  const seen = (now: number, more: Partial<ScheduleSnapshot> = {}): ScheduleSnapshot => ({
    now,
    changedAt: 0,
    awakeSince: 0,
    files: [{ name: `file-${day(1)}` }],
    folderFault: null,
    ...more,
  });
  expect(problemOf(daily, good(day(1)), seen(day(2) + hourMs))).toBeNull();
  expect(problemOf(daily, good(day(1)), seen(day(2) + hourMs + 1))).toMatchObject({
    kind: 'late',
    since: day(2),
  });
  // The console has just started and is about to make the backup.
  expect(problemOf(daily, good(day(1)), seen(day(5), { awakeSince: day(5) - minuteMs }))).toBeNull();
  expect(problemOf(daily, good(day(1)), seen(day(5), { awakeSince: day(5) - 11 * minuteMs }))?.kind).toBe(
    'late',
  );
  expect(problemOf(daily, failed(day(2), 1), seen(day(2, 3)))).toMatchObject({
    kind: 'failed',
    message: 'The disk is full.',
    lastGoodAt: day(1),
  });
  expect(problemOf(daily, good(day(1)), seen(day(1, 4), { files: [] }))).toMatchObject({ kind: 'gone' });
  const withFile = (at: number) =>
    problemOf(daily, good(day(1)), seen(day(1, 4), { files: [{ name: 'other', at }] }))?.kind;
  expect([day(0), day(1, 3), day(9)].map(withFile)).toEqual(['gone', undefined, 'gone']);
  const away = { files: null, folderFault: { message: 'The disk is away.', since: day(1, 3) } };
  expect(problemOf(daily, good(day(1)), seen(day(1, 4), away))).toMatchObject({
    kind: 'gone',
    message: 'The disk is away.',
    since: day(1, 3),
  });
  expect(problemOf(daily, good(day(1)), seen(day(1, 4), { files: null }))).toBeNull();
});

const out = { id: 'aaaaaaaa', cluster: { id: 'c' }, name: 'out' };
const up = { ...out, name: 'up' };

test('a backup that failed in an outage runs again a minute after it, and is a problem if there was none', () => {
  const retries = new OutageRetries();
  let now = 0;
  retries.noteRun(out, 0, () => now > 0 && now <= 90 * minuteMs);
  retries.noteRun(up, 0, () => false);
  const isDueAt = (minute: number) => retries.isDue(out, (now = minute * minuteMs));
  expect([1, 90, 90.5, 91].map(isDueAt)).toEqual([false, false, false, true]);
  expect(retries.isDue(up, hourMs)).toBe(false);
  expect([out, up].map((one) => retries.isPending(one, hourMs))).toEqual([true, false]);
  retries.noteRun(out, 92 * minuteMs, null);
  expect([isDueAt(93), retries.isPending(out, 93 * minuteMs)]).toEqual([false, false]);
});

test('the retry survives a new id of its schedule, and does not pass to another cluster', () => {
  const retries = new OutageRetries();
  let isOut = true;
  retries.noteRun(out, 0, () => isOut);
  isOut = false;
  const recognized = { ...out, id: 'bbbbbbbb' };
  const schedules = [recognized, { ...out, cluster: { id: 'other' } }];
  expect(schedules.map((one) => retries.isPending(one, 40_000))).toEqual([true, false]);
  expect(schedules.map((one) => retries.isDue(one, minuteMs))).toEqual([true, false]);
});

test('a manual schedule runs once, is retried if that fails, and is never late', () => {
  const manual = BackupCalendar.of('manually', 'UTC') as BackupCalendar;
  expect(dueAt(manual, none, day(1))).toBe(day(1));
  expect(dueAt(manual, good(day(1)), 0)).toBeNull();
  expect(dueAt(manual, failed(day(2), 1), 0)).toBe(day(2) + 11 * minuteMs);
  const later: ScheduleSnapshot = { now: day(30), changedAt: 0, awakeSince: 0, files: [], folderFault: null };
  expect(problemOf(manual, good(day(1)), later)).toBeNull();
  expect(problemOf(manual, failed(day(2), 1), later)?.kind).toBe('failed');
});

test.each([1, 2, 3])('a schedule continues after random jumps of the clock (seed %i)', (seed) => {
  const random = new Random(seed);
  for (let round = 0; round < 20; round += 1) {
    const now = day(10, random.int(3, 23));
    const stamp = (): number => now - hourMs / 2 + (random.chance(0.5) ? wrongOffset(random, now) : 0);
    const history = [none, good(stamp()), failed(stamp(), 1)][random.int(0, 2)]!;
    expect(dueAt(daily, history, stamp(), stamp(), now)).toBeLessThanOrEqual(day(11));
    // One backup ends it.
    expect(dueAt(daily, good(now), now + 30 * dayMs, stamp(), now)).toBe(day(11));
  }
});
