import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { emptyDatabase } from '@/server/tools/data/empty-database';
import { Txn } from '@/server/tree/txn';

/** A tree with one znode, and the digest that a JVM computes for it if the path has the given bytes. */
function planted(path: string) {
  const database = emptyDatabase();
  const txn = new Txn(ops.create.code, 0n, 0, 0n, 0, 0, 0);
  Object.assign(txn, { path, data: null, acl: openAcl, parentCVersion: -1 });
  database.apply(txn);
  const crcOf = (name: Buffer): bigint => BigInt(crc32(Buffer.concat([name, Buffer.alloc(60)])));
  const rest = database.tree.digest.value - crcOf(Buffer.from(path));
  return { database, digestWith: (hex: string) => rest + crcOf(Buffer.from(hex, 'hex')) };
}

test.each([
  ['US-ASCII', '/ä€北', '2f3f3f3f'],
  ['ISO-8859-1', '/ä€北', '2fe43f3f'],
  ['windows-1252', '/ä€北', '2fe4803f'],
  ['ISO-8859-15', '/ä€北', '2fe4a43f'],
  ['GBK', '/北京', '2fb1b1bea9'],
  ['windows-1251', '/да', '2fe4e0'],
])('the digest of a JVM with %s matches, and so does UTF-8 afterwards', (_, path, hex) => {
  const { database, digestWith } = planted(path);
  expect(database.hasDigest(digestWith(hex))).toBe(true);
  expect(database.tree.digest.value).toBe(digestWith(hex));
  expect(database.hasDigest(digestWith(Buffer.from(path).toString('hex')))).toBe(true);
});

test('a digest of different data matches in no charset, and leaves the tree’s digest unchanged', () => {
  const { database, digestWith } = planted('/ä');
  const before = database.tree.digest.value;
  expect(database.hasDigest(digestWith('2f3f') + 1n)).toBe(false);
  expect(database.tree.digest.value).toBe(before);
});
