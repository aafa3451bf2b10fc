import { expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions } from '@/lib/protocol/data';
import { Landmarks } from '@/lib/services/core/clusters/landmarks';
import { openDatabase } from '@/lib/services/core/databases/database';
import { openStage } from '../../../../support/recipe-stage';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';

/** One address leads first to one ensemble and then to another, as can happen through a tunnel. */

const make = (client: ZooKeeperClient, path: string) => client.create(path, null, openAcl, 'persistent');

test('detects a different ensemble by its znodes, even if its zxids are higher', async () => {
  const [{ client: a }, { client: b }] = await Promise.all([
    openStage().then((stage) => stage.client()),
    openStage().then((stage) => stage.client()),
  ]);
  const landmarks = () => new Landmarks(database, 'c');
  const database = openDatabase(':memory:', journalMigrations);
  // An empty tree provides no evidence.
  expect(await landmarks().wereReplaced(a)).toBe(false);
  await make(b, '/first');
  for (const client of [a, b]) for (const path of ['/brokers', '/config', '/admin']) await make(client, path);
  expect(await landmarks().wereReplaced(a)).toBe(false);
  expect(await landmarks().wereReplaced(a)).toBe(false);
  expect(await landmarks().wereReplaced(b)).toBe(true);
  expect(await landmarks().wereReplaced(b)).toBe(false);
  // One unchanged znode is enough to recognise the same ensemble.
  for (const path of ['/brokers', '/config']) {
    await b.delete(path, -1);
    await make(b, path);
  }
  expect(await landmarks().wereReplaced(b)).toBe(false);
});

test('a closed znode or a closed root does not hide a different ensemble', async () => {
  const [{ client: a }, { client: b }] = await Promise.all([
    openStage().then((stage) => stage.client()),
    openStage().then((stage) => stage.client()),
  ]);
  const closed = [{ ...openAcl[0]!, perms: permissions.CREATE }];
  const landmarks = new Landmarks(openDatabase(':memory:', journalMigrations), 'c');
  await a.create('/closed', null, closed, 'persistent');
  await b.setACL('/', closed, -1);
  await make(b, '/first');
  await make(b, '/second');
  for (const client of [a, b]) for (const path of ['/brokers', '/config']) await make(client, path);
  expect(await landmarks.wereReplaced(a)).toBe(false);
  expect(await landmarks.wereReplaced(b)).toBe(true);
  expect(await landmarks.wereReplaced(b)).toBe(false);
  expect(await landmarks.wereReplaced(a)).toBe(true);
});
