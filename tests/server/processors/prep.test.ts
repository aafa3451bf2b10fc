import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { createFlags, createResponse, setAclRequest } from '@/lib/protocol/proto';
import { openAcl } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { column } from '@/server/tree/node-store';
import { readTxn } from '@/server/tree/txn';
import { Stage } from './stage';

/** Transaction contents that go beyond the write itself. */

test('a wrapped version skips from −2 to 0, because −1 means any version', () => {
  const stage = new Stage();
  const client = stage.session();
  client.create('/a');
  client.answer();
  const { nodes } = stage.database.tree;
  const slot = nodes.find('/a');
  const versions = (): number[] => [column.version, column.aversion].map((at) => nodes.get(slot, at));
  for (const at of [column.version, column.aversion]) nodes.set(slot, at, 2 ** 31 - 1);
  const change = (version: number): number[] => {
    client.setData('/a', 'x', version);
    client.send('setACL', setAclRequest.encode({ path: '/a', acl: [...openAcl], version }));
    expect(client.answer().err).toBe(0);
    return versions();
  };
  expect(change(2 ** 31 - 1)).toEqual([-(2 ** 31), -(2 ** 31)]);
  for (const at of [column.version, column.aversion]) nodes.set(slot, at, -2);
  expect(change(-2)).toEqual([0, 0]);
});

test('the sequence counter stays at its maximum, and goes negative for concurrent creates', () => {
  const stage = new Stage();
  const client = stage.session();
  client.create('/a');
  client.answer();
  const { nodes } = stage.database.tree;
  nodes.set(nodes.find('/a'), column.cversion, 2 ** 31 - 2);
  const named = (count: number): string[] => {
    for (let made = 0; made < count; made += 1)
      client.create(`/a/${randomUUID()}-`, { flags: createFlags.persistentSequential });
    stage.log.sync();
    return client.take().map(({ body }) => createResponse.decode(body).path!.slice('/a/'.length + 37));
  };
  expect([1, 1, 1, 3, 1].map(named)).toEqual([
    ['2147483646'],
    ['2147483647'],
    ['2147483647'],
    ['2147483647', '-2147483648', '-2147483647'],
    ['2147483647'],
  ]);
});

test('closeSession lists only as many ephemerals as every member can read, one per parent first', () => {
  const stage = new Stage({ znodesMax: 10_000 });
  const client = stage.session();
  const other = stage.session();
  for (const parent of ['/many', '/few']) client.create(parent);
  const create = (path: string): number => client.create(path, { flags: createFlags.ephemeral });
  for (let index = 0; index < 3_000; index += 1) create(`/many/${index}`.padEnd(500, 'x'));
  create('/few/one');
  client.answer();
  client.send('closeSession');
  stage.log.sync();
  const { tree } = stage.database;
  const ending = readTxn(stage.log.entries.at(-1)!);
  expect(stage.log.entries.at(-1)!.length).toBeLessThan(1 << 20);
  expect(ending.paths!.slice(0, 2)).toEqual([expect.stringMatching(/^\/many\/2999x/), '/few/one']);
  expect(ending.paths!.length).toBeGreaterThan(1_900);
  expect([tree.ephemerals(client.client.session!.sessionId).size, tree.nodes.find('/few/one')]).toEqual([
    0, -1,
  ]);
  other.read('getChildren', '/many');
  expect(other.answer().body.readInt32BE(0)).toBe(0);
});

test('a delete with another version is rejected, and keeps the znode', () => {
  const client = new Stage().session();
  client.create('/a');
  client.answer();
  const errors = [7, 0, 0].map((version) => {
    client.delete('/a', version);
    return client.answer().err;
  });
  expect(errors).toEqual([errorCodes.BADVERSION, 0, errorCodes.NONODE]);
});
