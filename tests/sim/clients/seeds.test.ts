import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testMatrix } from '../../support/extended';
import { simulateClients } from '../simulate';
import { bugs } from './bugs.ts';
import { longTest } from '../../support/wait';

/**
 * Runs the client and each recipe under faults against a model of ZooKeeper, using the same bundle as `npm run
 * sim:clients`.
 */

test(
  '20 seeds run without a mutual exclusion violation, a deadlock or leaked znodes and watches',
  longTest,
  async () => {
    const { code, output } = await simulateClients(['--seeds', '1..20']);
    expect(output).toContain('20 seeds, 0 failed');
    expect(code).toBe(0);
  },
);

test('each planted bug replaces text that its source file has exactly once', () => {
  const changes = Object.values(bugs).flatMap((bug) => [bug, bug.also ?? []].flat());
  expect(changes.filter(({ file, from }) => readFileSync(file, 'utf8').split(from).length !== 2)).toEqual([]);
});

/** The search for a rare bug starts at the seed that found it last, and goes on if that seed no longer does. */
const beginAt: Readonly<Record<string, number>> = {
  'claims the znode of an earlier session': 120,
  'sends a write in the session after the one it was made in': 44,
};

testMatrix(Object.entries(bugs), { extended: Object.keys(bugs).slice(2) })(
  'detects a client that %s',
  async (name, { story }) => {
    const seeds = `${beginAt[name] ?? 1}..600`;
    const { code, output } = await simulateClients([
      '--bug',
      name,
      '--story',
      story,
      '--seeds',
      seeds,
      '--first',
    ]);
    expect(output).toMatch(/^seed \d+ \(\w+\): .+/m);
    expect(code).toBe(1);
  },
);
