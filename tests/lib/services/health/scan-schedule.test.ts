import { expect, test } from 'vitest';
import { ScanSchedule } from '@/lib/services/health/lenses/scan-schedule';

/** A scan of 50,000 reads is followed by a pause of 500 s. */
function afterLargeScan(): ScanSchedule {
  const scans = new ScanSchedule();
  scans.scanned(0, 50_000);
  return scans;
}

test('a large tree is scanned rarely, and a request shortens the pause without removing it', () => {
  const scans = afterLargeScan();
  scans.noteChanges(null, false);
  expect(scans.dueAt).toBe(500_000);
  scans.isRequested = true;
  expect(scans.dueAt).toBe(50_000);
  expect([scans.begin(), scans.begin()]).toEqual([true, false]);
});

test('with a recorder, a new znode triggers an earlier scan, depending on how much changed', () => {
  const scans = afterLargeScan();
  scans.noteChanges(20, false);
  expect(scans.dueAt).toBe(500_000);
  scans.noteChanges(20, true);
  expect(scans.dueAt).toBe(10_000);
  scans.noteChanges(5_960, false);
  expect(scans.dueAt).toBe(60_000);
  scans.noteChanges(null, false);
  expect(scans.dueAt).toBe(500_000);
});

test('while the members report the same numbers of znodes, a scan waits for five minutes', () => {
  const scans = new ScanSchedule();
  const dueAfter = (...counts: (string | null)[]): number => {
    scans.scanned(0, 100);
    for (const one of counts) scans.noteCounts(one);
    return scans.dueAt;
  };
  scans.noteCounts('400,20');
  expect(dueAfter('400,20')).toBe(300_000);
  expect(dueAfter('401,21', '400,20')).toBe(30_000);
  expect(dueAfter(null)).toBe(30_000);
  expect(dueAfter(null)).toBe(30_000);
});
