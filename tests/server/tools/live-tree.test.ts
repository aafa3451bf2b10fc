import { expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions } from '@/lib/protocol/data';
import { liveRecords } from '@/server/tools/data/live-tree';
import { connectTo } from '../../support/connect';
import { serviceScenePerTest } from '../../support/service-scene';

const scene = serviceScenePerTest('live-tree', () => []);
const create = (path: string, value: string | null = null) =>
  scene.client.create(path, value === null ? null : Buffer.from(value), openAcl, 'persistent');

async function read(client: ZooKeeperClient) {
  const refused: string[] = [];
  const values: Record<string, string | null> = {};
  for await (const { path, data } of liveRecords(client, (one) => void refused.push(one)))
    if (path.startsWith('/app')) values[path] = data === null ? null : Buffer.from(data).toString();
  return { values, refused: refused.sort() };
}

test('keeps null and empty values apart, and reports closed znodes without their descendants', async () => {
  for (const path of ['/app', '/app/folder', '/app/folder/child', '/app/leaf']) await create(path);
  await Promise.all([create('/app/empty', ''), create('/app/text', '订单')]);
  await scene.client.setACL('/app/folder', [{ ...openAcl[0]!, perms: permissions.ADMIN }], -1);
  await scene.client.setACL('/app/leaf', [{ ...openAcl[0]!, perms: permissions.WRITE }], -1);
  expect(await read(scene.client)).toEqual({
    values: { '/app': null, '/app/empty': '', '/app/text': '订单' },
    refused: ['/app/folder', '/app/leaf'],
  });
});

test('a list that is too large is an error, and not a missing permission', async () => {
  await create('/app');
  for (const letter of 'abc') await create(`/app/${letter.repeat(1_000)}`);
  const client = connectTo(scene.server.port, { replyBytesMax: 2_000 });
  onTestFinished(() => client.close());
  await expect(read(client)).rejects.toThrow('The list of the 3 children of /app is too large to read.');
});
