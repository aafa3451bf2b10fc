import { expect, test } from 'vitest';
import { ClockHistory, clockTickMs } from '@/lib/base/clock-history';
import { dayMs, hourMs } from '@/lib/base/duration';
import { Random } from '../../sim/random';
import { wrongOffset } from '../../support/wrong-clock';

/** A machine whose true time the test knows. */
class Machine {
  trueMs = Date.UTC(2026, 0, 1);
  offsetMs = 0;
  history = new ClockHistory([this.trueMs]);

  get now(): number {
    return this.trueMs + this.offsetMs;
  }

  run(ms: number, check: () => void = () => undefined): void {
    for (let left = ms; left > 0; left -= clockTickMs) {
      check();
      this.trueMs += clockTickMs;
      this.history.tick(this.now);
    }
  }

  restart(): void {
    this.history = new ClockHistory(this.history.toJSON());
  }
}

test.each([1, 2])(
  'is never ahead of the true time, and returns to it, after random jumps and downtime (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const machine = new Machine();
    let aheadMs = -Infinity;
    const check = () =>
      void (aheadMs = Math.max(aheadMs, machine.history.earliest(machine.now) - machine.trueMs));
    for (let round = 0; round < 10; round += 1) {
      if (random.chance(0.5)) machine.trueMs += random.int(1, 90 * 24) * hourMs;
      machine.offsetMs = wrongOffset(random, machine.trueMs);
      for (let part = 0; part < 3; part += 1) {
        if (random.chance(0.5)) machine.restart();
        machine.run(random.int(1, 7 * 12) * clockTickMs, check);
      }
      machine.offsetMs = 0;
      machine.run(random.int(2, 30) * hourMs, check);
    }
    expect(aheadMs).toBeLessThanOrEqual(clockTickMs);
    machine.run(dayMs + clockTickMs);
    expect(machine.history.earliest(machine.now)).toBe(machine.trueMs);
  },
);

test('continues at normal speed while the clock is ahead, and at once after it was behind', () => {
  const machine = new Machine();
  machine.offsetMs = 30 * dayMs;
  machine.run(20 * hourMs);
  expect(machine.history.earliest(machine.now)).toBe(machine.trueMs + clockTickMs);
  machine.offsetMs = -machine.trueMs;
  machine.run(hourMs / 2);
  machine.offsetMs = 0;
  expect(machine.history.earliest(machine.now)).toBe(machine.trueMs);
});

test('catches up on a laptop that sleeps every night', () => {
  const machine = new Machine();
  for (let day = 0; day < 10; day += 1) {
    machine.run(8 * hourMs);
    machine.trueMs += 16 * hourMs;
    expect(machine.now - machine.history.earliest(machine.now)).toBeLessThanOrEqual(3 * dayMs);
  }
});

test('rows count as future only after the clock has stayed back for a day', () => {
  const machine = new Machine();
  machine.offsetMs = 3_650 * dayMs;
  machine.run(3 * dayMs);
  const written = machine.now;
  machine.offsetMs = 0;
  machine.restart();
  expect(machine.history.earliest(machine.now)).toBe(machine.trueMs);
  machine.run(23 * hourMs);
  expect(machine.history.latest(machine.now)).toBeGreaterThanOrEqual(written);
  machine.run(2 * dayMs);
  expect(machine.history.latest(machine.now)).toBe(machine.trueMs);
});
