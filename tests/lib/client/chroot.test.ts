import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import type { WatchEvent } from '@/lib/client/session-client';
import { openStage } from '../../support/recipe-stage';

test('with a chroot, paths outside the chroot are reported unchanged', async () => {
  const stage = await openStage({ 'zookeeper.skipACL': 'yes' });
  const { client: admin } = await stage.client();
  for (const path of ['/app', '/app/zookeeper']) await admin.create(path, null, openAcl, 'persistent');
  const { client } = await stage.client(undefined, '/app');
  const event = new Promise<WatchEvent>((resolve) => client.onWatch(resolve));
  await client.getConfig(true);
  await admin.setData('/zookeeper/config', Buffer.from('x'), -1);
  expect((await event).path).toBe('/zookeeper/config');

  // The server matches the prefix as a plain string.
  await client.create('/own', null, openAcl, 'ephemeral');
  expect((await client.getEphemerals('/')).value).toEqual(['/own']);
  expect([client.isSystem('/zookeeper'), admin.isSystem('/zookeeper')]).toEqual([false, true]);
  await expect(client.create('lication', null, openAcl, 'persistent')).rejects.toThrow(
    'BADARGUMENTS for lication: the path does not start with /',
  );
});
