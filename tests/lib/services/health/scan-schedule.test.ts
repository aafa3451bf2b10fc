import { expect, test } from 'vitest';
import { ScanSchedule } from '@/lib/services/health/lenses/scan-schedule';

/** A scan of 50,000 reads deserves a pause of 500 s. */
function afterLargeScan(): ScanSchedule {
  const scans = new ScanSchedule();
  scans.scanned(0, 50_000);
  return scans;
}

test('a large tree is scanned rarely, and a request shortens the pause without removing it', () => {
  const scans = afterLargeScan();
  scans.noteChanges(null);
  expect(scans.dueAt).toBe(500_000);
  scans.isRequested = true;
  expect(scans.dueAt).toBe(50_000);
  expect([scans.begin(), scans.begin()]).toEqual([true, false]);
});

test('with a recorder, the pause depends only on how much changed', () => {
  const scans = afterLargeScan();
  scans.noteChanges(0);
  expect(scans.dueAt).toBe(500_000);
  scans.noteChanges(40);
  expect(scans.dueAt).toBe(10_000);
  scans.noteChanges(5_960);
  expect(scans.dueAt).toBe(60_000);
  scans.noteChanges(null);
  expect(scans.dueAt).toBe(500_000);
});

test('a new child of the root brings a scan forward, but not twice in a row', () => {
  const scans = afterLargeScan();
  scans.noteTopChanged();
  expect(scans.dueAt).toBe(50_000);
  scans.scanned(50_000, 50_000);
  scans.noteTopChanged();
  expect(scans.dueAt).toBe(550_000);
});
