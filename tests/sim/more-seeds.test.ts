import { expect, test } from 'vitest';
import { simulate } from './simulate';

test('340 more seeds than `npm test` runs: nothing acknowledged is lost, one history, and healed ensembles go on', async () => {
  const { code, output } = await simulate('--seeds', '61..400');
  expect(output).toContain('340 seeds, 0 failed');
  expect(code).toBe(0);
});
