import { expect, test } from 'vitest';
import { LeaderClock, marginAt, toleranceMs } from '@/lib/data/history/leader-clock';
import { Periods } from '@/lib/data/history/periods';
import { Random } from '../../../sim/random';

class Stage {
  private readonly periods = new Periods();
  readonly clock = new LeaderClock(0, 0, (period) => this.periods.add(period));
  readonly dated: { readonly trueMs: number; readonly atMs: number }[] = [];
  nowMs = 1e12;
  private receivedMs = 0;

  commit(aheadMs: number, delayMs: number, isLive = true): void {
    this.receivedMs = Math.max(this.receivedMs, this.nowMs + delayMs);
    const atMs = this.clock.date({ leaderMs: this.nowMs + aheadMs, receivedMs: this.receivedMs, isLive });
    this.dated.push({ trueMs: this.nowMs, atMs });
  }

  /** Returns the error of each timestamp and the margin that the history reports for it. */
  errors() {
    const periods = this.periods.take();
    return this.dated.map(({ trueMs, atMs }) => ({
      error: Math.abs(atMs - trueMs),
      margin: marginAt(periods, trueMs),
    }));
  }
}

test('with equal clocks, timestamps are exact and stalls add no margin', () => {
  const stage = new Stage();
  for (const delayMs of [3_000, 2, 5, 15_000, 9_000, 1, 4_000]) {
    stage.commit(0, delayMs);
    stage.nowMs += 20_000;
  }
  expect(stage.errors()).toEqual(stage.dated.map(() => ({ error: 0, margin: 0 })));
});

test.each([180_000, -180_000])(
  'a clock that is off by %i ms is corrected from the first transaction on',
  (aheadMs) => {
    const stage = new Stage();
    for (const delayMs of [4, 2, 300, 2]) {
      stage.commit(aheadMs, delayMs);
      stage.nowMs += 1_000;
    }
    expect(stage.errors()).toEqual([4, 2, 2, 2].map((error) => ({ error, margin: toleranceMs })));
  },
);

test('timestamps never decrease and stay within the reported margin', () => {
  for (let seed = 1; seed <= 300; seed += 1) {
    const random = new Random(seed);
    const stage = new Stage();
    for (let leader = 0; leader < 4; leader += 1) {
      const aheadMs = random.pick([0, 0, 300, -300, 4_000, -4_000, 180_000, -180_000]);
      stage.clock.disconnected();
      const missed = random.int(0, 3);
      for (let count = 0; count < 25; count += 1) {
        stage.nowMs += random.pick([1, 50, 3_000, 20_000]);
        const isSlow = count < 20 && random.chance(0.1);
        stage.commit(aheadMs, isSlow ? random.int(1_000, 60_000) : random.int(0, 20), count >= missed);
      }
      stage.nowMs += 61_000;
      stage.commit(aheadMs, 1);
    }
    const times = stage.dated.map(({ atMs }) => atMs);
    expect(times, `seed ${seed}`).toEqual(times.toSorted((one, other) => one - other));
    const wrong = stage.errors().filter(({ error, margin }) => error > margin + toleranceMs);
    expect(wrong, `seed ${seed}`).toEqual([]);
  }
});
