import { expect, onTestFinished, test } from 'vitest';
import { discover, fuzzRoutes } from '../fuzz/api/routes';
import { Scene } from '../fuzz/api/scene';

/** The short form of `npm run fuzz -- --target api`, without its limit on time. */

test('no generated request ends a console with a small heap, fails inside it or gets a long refusal', async () => {
  const scene = await Scene.start();
  onTestFinished(() => scene.stop());
  const operations = await discover(scene);
  expect(operations.length).toBeGreaterThan(130);
  await fuzzRoutes(scene, operations, { seed: 1, cases: 4, withFiles: false });
  await scene.requireUp('all requests');
  expect([...scene.failures, ...scene.loggedErrors()]).toEqual([]);
  expect([...scene.statuses.keys()]).toEqual(expect.arrayContaining([200, 400, 413]));
});
