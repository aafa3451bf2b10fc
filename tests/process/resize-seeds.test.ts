import { expect, test } from 'vitest';
import { simulate } from '../sim/simulate';

/** A few seeds of tests/sim/resize. The subject `seeds` runs every pair of sizes. */

test('resizes and rollbacks under faults lose no write, and end or are refused', async () => {
  const { code, output } = await simulate(['--resize', 'safe', '--seeds', '1..10']);
  expect(output).toContain('10 seeds, 0 failed');
  expect(code).toBe(0);
});

test('the simulation finds a lost write without safeResizeEnabled', async () => {
  const { code, output } = await simulate(['--resize', 'unsafe', '--seeds', '1..196', '--first']);
  expect(output).toMatch(/^seed \d+: .*(without|has led|others behind)/m);
  expect(code).toBe(1);
});
