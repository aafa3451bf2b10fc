import { expect, test } from 'vitest';
import { cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('second-entry', (port, proxyPort) => [
  cluster('whole', [port]),
  cluster('alias', [proxyPort]),
  cluster('app', [port], { chroot: '/app' }),
  cluster('inner', [proxyPort], { chroot: '/app/x/inner' }),
]);

const move = async (source: string, from: string, target: string, to: string) => {
  await plant(scene.client, { '/app/x/inner/a': 'a' });
  return plan({ kind: 'moveTree', from: { cluster: source, paths: [from] }, to }, target);
};

test.each([
  ['whole', '/app/x', 'alias', '/app/x/below'],
  ['whole', '/app/x', 'app', '/x/below'],
  ['whole', '/app', 'app', '/below'],
  ['app', '/x', 'whole', '/app/x/inner/below'],
  ['app', '/x', 'inner', '/below'],
])('refuses to move %s:%s below itself, to %s:%s', async (...request) => {
  await expect(move(...request)).rejects.toThrow('itself or below it');
});

test('accepts a path that only looks like one below the source', async () => {
  await plant(scene.client, { '/x': null });
  expect(await move('app', '/x', 'whole', '/x/below')).toMatchObject({ state: 'planned', items: 6 });
});

test('copies a subtree once into an entry whose chroot is inside it', async () => {
  await plant(scene.client, { '/app/x/inner/a': 'a' });
  const from = { cluster: 'app', paths: ['/x'] };
  const job = await run(await plan({ kind: 'copyTree', from, to: '/saved' }, 'inner'));
  expect(job).toMatchObject({ state: 'done', isPartial: false });
  expect((await scene.client.getData('/app/x/inner/saved/inner/a')).value.data?.toString()).toBe('a');
  // These fail if the copy contains anything else.
  for (const path of ['/inner/a', '/inner', '']) await scene.client.delete(`/app/x/inner/saved${path}`, -1);
});
