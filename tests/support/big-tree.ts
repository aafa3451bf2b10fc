import { ops } from '@/lib/protocol/ops';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { emptyDatabase } from '@/server/tools/data/empty-database';
import { Txn } from '@/server/tree/txn';

/** A snapshot of many small znodes, made without a server. */

const parents = 1_000;
const data = Buffer.alloc(26, 'd');

/** Children are created round-robin across the parents, as with many clients, so siblings are not adjacent in the file. */
export async function writeTree(snapDir: string, nodes: number): Promise<string> {
  const database = emptyDatabase();
  let count = 0;
  const create = (name: string): void => {
    count += 1;
    const txn = new Txn(ops.create.code, 1n, count, BigInt(count), 0, count, Date.now());
    txn.path = name;
    txn.data = data;
    txn.parentCVersion = -1;
    database.apply(txn);
  };
  create('/m');
  for (let index = 0; index < parents; index += 1) create(`/m/p${index}`);
  for (let index = 0; index < nodes; index += 1)
    create(['/m/p', index % parents, '/n', 1e8 + index].join(''));
  return writeSnapshot(database.beginSnapshot(), {
    snapDir,
    compression: 'none',
    hasDigest: true,
    isUrgent: true,
  });
}
