import { expect, test } from 'vitest';
import { balancings } from '../lib/services/health/diagnosis/generated/balancer';
import { resultOf } from '../lib/services/health/diagnosis/generated/clients/experience';
import { simulate, simulateAdvice, simulateClients } from './simulate';
import { stalls } from './stall-scenario';

test('375 more seeds lose no acknowledged write, keep one history, and recover after the faults', async () => {
  const { code, output } = await simulate(['--seeds', '26..400']);
  expect(output).toContain('375 seeds, 0 failed');
  expect(code).toBe(0);
});

test('every pair of sizes with every leader loses no write, and ends or is refused', async () => {
  const { code, output } = await simulate(['--resize', 'safe', '--seeds', '1..196']);
  expect(output).toContain('196 seeds, 0 failed');
  expect(code).toBe(0);
});

test('with any one disk operation stalled for ten seconds, reads and pings are answered, and the leader stays', async () => {
  const { code, output } = await simulate(['--stall', '--seeds', `1..${stalls.length}`]);
  expect(output).toContain(`${stalls.length} seeds, 0 failed`);
  expect(code).toBe(0);
});

test('110 more seeds of the client and the recipes pass', async () => {
  const { code, output } = await simulateClients(['--seeds', '21..130']);
  expect(output).toContain('110 seeds, 0 failed');
  expect(code).toBe(0);
});

// One accident takes seconds, so all of them together would reach the limit for a test that hangs.
test.each([6, 55, 104, 153, 202])(
  'following the advice in every order loses no write in 49 accidents from seed %i',
  async (first) => {
    const { code, output } = await simulateAdvice(['--seeds', `${first}..${first + 48}`]);
    expect(output).toContain('49 seeds, 0 failed');
    expect(code).toBe(0);
  },
);

test.each(balancings)(
  'in 500 more incidents behind a %s balancer, the verdict matches what the clients experience',
  async (balancing) => {
    expect((await resultOf(36, 500, balancing)).failures).toEqual([]);
  },
);

test.each([21, 271, 521, 771])(
  'in 250 more incidents from seed %i, the verdict matches what the clients experience',
  async (first) => {
    expect((await resultOf(first, 250)).failures).toEqual([]);
  },
);
