import { expect, test } from 'vitest';
import { requestIn } from '@/components/layout/dubbo-errors';
import { disagreements } from '../../support/dubbo-judge';
import { recordedCalls } from '../../support/lens-trees/dubbo-calls';

// Real consumers of Dubbo 2.7 and 3.3 made these calls. tests/lenses/long/dubbo-calls records them.

const recorded = recordedCalls();

test.for(recorded)('the console agrees with the calls of $setup', async ({ tree, calls }) => {
  expect(await disagreements(tree, calls)).toEqual([]);
});

test('each error gives the key and the release of its consumer', () => {
  const failed = recorded
    .flatMap(({ calls }) => calls)
    .filter(({ error }) => error?.includes('No provider available'));
  expect(failed.length).toBeGreaterThan(100);
  for (const { error, interface: name, version, group, release } of failed) {
    // With several registries, the message of Dubbo 3.3 has no release.
    const printed = error!.includes(release) ? release : '';
    expect(requestIn(error!), error!).toMatchObject({ name, version, group, release: printed });
  }
});
