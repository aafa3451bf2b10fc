import { expect, test } from 'vitest';
import { runFuzz, targets } from './fuzz-run';

/** The sample of `npm run fuzz` that `npm test` runs. fuzz.test.ts has more cases, from other seeds. */

test.each(targets.map(({ name }) => name))('the target %s does the server no harm', async (target) => {
  const { failures, done } = await runFuzz({ cases: 200, seed: 1_000, target });
  expect(failures.map(({ error, replay }) => `${error.message}; again: ${replay}`)).toEqual([]);
  expect([...done]).toEqual([[target, 200]]);
});
