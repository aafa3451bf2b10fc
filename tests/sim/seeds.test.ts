import { expect, test } from 'vitest';
import { testMatrix } from '../support/extended';
import { bugNames } from './faults';
import { simulate } from './simulate';
import { longTest } from '../support/wait';

/** Runs whole ensembles under faults, once per seed (scenario.ts), using the same bundle as `npm run sim`. */

test(
  '25 seeds lose no acknowledged write, keep one history, and recover after the faults',
  longTest,
  async () => {
    const { code, output } = await simulate(['--seeds', '1..25']);
    expect(output).toContain('25 seeds, 0 failed');
    expect(code).toBe(0);
  },
);

test('10 seeds also pass if members stop between any two packets or commits', async () => {
  const { code, output } = await simulate(['--seeds', '100001..100010']);
  expect(output).toContain('10 seeds, 0 failed');
  expect(code).toBe(0);
});

/**
 * The search for a rare bug starts shortly before the seed that found it last, and continues if that seed no longer
 * does.
 */
const beginAt: Readonly<Record<string, number>> = {
  leavesEphemerals: 41,
  deletesListedEphemerals: 21,
  losesAcls: 21,
  zeroesOverEntries: 26,
  keepsTornEnd: 121,
  forgetsRemovals: 26,
};

/** Bugs injected on purpose. To see how many seeds one needs: `npm run sim -- --seeds 1..3000 --first --bug NAME`. */
testMatrix(bugNames, { extended: bugNames.slice(3) })('detects the injected server bug %s', async (name) => {
  const { code, output } = await simulate([
    '--bug',
    name,
    '--seeds',
    `${beginAt[name] ?? 1}..3000`,
    '--first',
  ]);
  expect(output).toMatch(/^seed \d+: .+/m);
  expect(output).toContain(`--bug ${name}`);
  expect(code).toBe(1);
});
