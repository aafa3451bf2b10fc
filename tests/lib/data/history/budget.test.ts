import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { RecorderBudget } from '@/lib/data/history/budget';
import { openBudget, resetBudget } from '@/lib/data/history/budget-file';
import { removeDir, tempDir } from '../../../support/temp';

const minuteMs = 60_000;
const large = 18e6;
let folder: string;
let nowMs: number;

beforeEach(async () => {
  folder = await tempDir('budget');
  nowMs = Date.UTC(2026, 0, 1);
});
afterEach(() => removeDir(folder));

/** Opens the budget as a new process would. */
const open = (): RecorderBudget => openBudget(folder, () => nowMs);

/** Returns how many minutes the connection had to wait. */
function connect(budget: RecorderBudget, epoch = 1): number {
  const waitMs = (budget.pause()?.untilMs ?? nowMs) - nowMs;
  nowMs += waitMs;
  expect([budget.mayDial(), budget.admits(epoch)]).toEqual([true, true]);
  return waitMs / minuteMs;
}

/** Each attempt is a new process that gets a snapshot. */
const waits = (count: number, then: (budget: RecorderBudget) => void = () => {}): number[] =>
  Array.from({ length: count }, () => {
    const budget = open();
    const waited = connect(budget);
    budget.snapshotBegins();
    then(budget);
    return waited;
  });

test('the wait doubles each time a process dies during the snapshot', () => {
  expect(waits(9)).toEqual([0, 0, 1, 2, 4, 8, 16, 30, 30]);
  expect(open().mayDial()).toBe(false);
});

test('restarts that each complete a snapshot are also throttled, but later', () => {
  expect(waits(9, (budget) => budget.caughtUp(large))).toEqual([0, 0, 0, 0, 1, 1, 2, 2, 4]);
});

test('small snapshots do not count against the budget', () => {
  expect(waits(9, (budget) => budget.caughtUp(50_000))).toEqual(Array(9).fill(0));
});

test('a slow link causes a pause at once, which doubles', () => {
  const slow = (budget: RecorderBudget): void => {
    budget.caughtUp(large);
    budget.linkTooSlow('too slow');
  };
  expect(waits(5, slow)).toEqual([0, 1, 2, 4, 8]);
  expect(open().pause()).toEqual({ cause: 'slowLink', reason: 'too slow', untilMs: nowMs + 16 * minuteMs });
});

function recovered(): RecorderBudget {
  waits(8);
  const budget = open();
  connect(budget);
  budget.snapshotBegins();
  budget.caughtUp(large);
  return budget;
}

test('follows a new leader at once, but does not reconnect to the same one during a pause', () => {
  const budget = recovered();
  for (const epoch of [2, 3, 4]) {
    expect([budget.mayDial(), budget.admits(epoch)]).toEqual([true, true]);
    budget.snapshotBegins();
    budget.caughtUp(large);
  }
  expect([budget.mayDial(), budget.admits(4), budget.mayDial()]).toEqual([true, false, false]);
});

test('elections do not count against the budget', () => {
  const budget = open();
  for (let epoch = 1; epoch <= 20; epoch += 1) {
    connect(budget, epoch);
    budget.snapshotBegins();
    budget.caughtUp(large);
  }
  expect(open().pause()).toBeNull();
});

test('five minutes of recording end the longest pause, and twenty reset the budget', () => {
  const budget = recovered();
  const record = (minutes: number): void => {
    for (let minute = 0; minute < minutes; minute += 1) {
      budget.tick(true);
      nowMs += minuteMs;
    }
    budget.tick(true);
  };
  record(4);
  expect(open().pause()).not.toBeNull();
  record(1);
  expect(open().pause()).toBeNull();
  record(15);
  expect(waits(3)).toEqual([0, 0, 1]);
});

test('a clock that is set back does not lengthen a pause', () => {
  waits(2);
  nowMs -= 1_000 * minuteMs;
  expect(connect(open())).toBe(1);
});

test.each([
  ['is reset', () => resetBudget(folder)],
  ['is damaged', () => writeFileSync(path.join(folder, 'budget.json'), '{"points":"many"')],
])('a budget that %s starts from zero', (_name, change) => {
  waits(4);
  change();
  expect(waits(3)).toEqual([0, 0, 1]);
});
