import { expect, onTestFinished, test } from 'vitest';
import { discover, fuzzRoutes } from '../fuzz/api/routes';
import { Scene } from '../fuzz/api/scene';

/** The short form of `npm run fuzz -- --target api`, without its time limit. */

test('no fuzzed request crashes a console with a small heap, or causes an internal or oversized error', async () => {
  const scene = await Scene.start();
  onTestFinished(() => scene.stop());
  const operations = await discover(scene);
  expect(operations.length).toBeGreaterThan(130);
  await fuzzRoutes(scene, operations, { seed: 1, cases: 4, withFiles: false });
  await scene.requireUp('all requests');
  expect([...scene.failures, ...scene.loggedErrors()]).toEqual([]);
  expect([...scene.statuses.keys()]).toEqual(expect.arrayContaining([200, 400, 413]));
});
