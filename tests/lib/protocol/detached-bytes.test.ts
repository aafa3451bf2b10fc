import { expect, onTestFinished, test } from 'vitest';
import type { ZnodeImage } from '@/lib/data/history/changes';
import { MemoryValues } from '@/lib/data/history/memory-values';
import { openAcl } from '@/lib/protocol/data';
import { KnownTree } from '@/lib/services/history/recorder/watching/known-tree';
import { imageAt } from '@/server/recorder/images';
import { FrozenTree } from '@/server/tree/frozen-tree';
import { History } from '@/server/zab/history';
import { create, newDatabase, set, txn } from '../../server/recorder/stage';
import { MemoryLog } from '../../support/memory-log';
import { removeDir, tempDir } from '../../support/temp';

/** A small value that is kept must hold on to no more memory than its own bytes, or limits of memory do not hold. */

const value = 'a small value';
const held = (bytes: Buffer | null | undefined) => [bytes?.toString(), bytes?.buffer.byteLength];
const alone = [value, value.length];
const inLargeReply = (): Buffer => Buffer.alloc(65_536, value).subarray(0, value.length);

function databaseWithValue() {
  const database = newDatabase();
  database.apply(txn(1n, create('/a', value)));
  return database;
}

const image = (): ZnodeImage => ({
  stat: imageAt(databaseWithValue().tree, '/a')!.stat,
  acl: openAcl,
  data: inLargeReply(),
});

test('a value that the history keeps in memory', () => {
  const values = new MemoryValues();
  const after = image();
  values.withhold({
    kind: 'create',
    path: '/a',
    atMs: 0,
    zxid: 1n,
    session: 0n,
    sinceMs: null,
    before: null,
    after,
  });
  expect(held(values.get('/a', after))).toEqual(alone);
});

test('a value that the known tree keeps in memory', async () => {
  const folder = await tempDir('known');
  onTestFinished(() => removeDir(folder));
  const known = new KnownTree(`${folder}/known.db`, true);
  onTestFinished(() => known.close());
  known.put('/a', image());
  expect(held(known.get('/a')?.data)).toEqual(alone);
});

test('the earlier value of a znode in a frozen tree', () => {
  const database = databaseWithValue();
  const frozen = new FrozenTree(database.tree);
  database.apply(txn(2n, set('/a', 'another', 1)));
  expect(held(frozen.image(database.tree.nodes.find('/a'))?.data)).toEqual(alone);
});

test('a committed transaction, after the next tick', () => {
  const history = new History(new MemoryLog(), 0n, 500);
  history.append({ zxid: 1n, payload: inLargeReply() });
  history.commit();
  history.compact();
  expect(held(history.recent.last?.payload)).toEqual(alone);
});
