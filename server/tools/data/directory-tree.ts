import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { Folders } from '@/server/storage/files';
import { describeJump } from '@/server/storage/jumps';
import { loadFirstReadable, replayLogs, snapshotsForState } from '@/server/storage/loader';
import type { Database } from '@/server/processors/database';
import { column, rootSlot } from '@/server/tree/node-store';
import type { ComparedTree, NodeRecord } from './compare';
import { initialDatabase, snapshotDatabase } from './empty-database';
import { holdData } from './hold-data';

/** Loads a data directory's tree as a server would at startup, without changing any file. */

/** `upTo` is the last transaction to apply. Throws a StorageError if a server would not start either. */
export async function directoryDatabase(
  folders: Folders,
  upTo: bigint,
  warn: (sentence: string) => void,
): Promise<Database> {
  using _held = await holdData(folders);
  const snapshots = listSnapshots(folders.snapDir);
  let database = await loadFirstReadable(
    snapshotsForState(snapshots, upTo),
    snapshotDatabase,
    ({ message }) => warn(`${message}; an older one is used.`),
  );
  const logs = listLogs(folders.logDir);
  if (database === null) {
    if (snapshots.length > 0 || logs.length === 0)
      throw new StorageError(`${folders.snapDir} holds no readable snapshot at or before that transaction.`);
    warn(`${folders.snapDir} holds no snapshot; its logs are assumed to begin with an empty tree.`);
    database = initialDatabase();
  }
  const { jumps } = await replayLogs(database, { logs, snapshots, from: database.lastApplied, upTo });
  const hole = jumps.hole();
  if (hole !== null) throw new StorageError(`Transactions are missing: ${describeJump(hole)}.`);
  database.recovered();
  return database;
}

export function treeOf({ tree }: Database): ComparedTree {
  const { nodes } = tree;
  const record = (slot: number): NodeRecord => ({
    path: slot === rootSlot ? '/' : nodes.path(slot),
    data: nodes.data(slot),
    acl: tree.acl(slot),
    czxid: nodes.getLong(slot, column.czxid),
    mzxid: nodes.getLong(slot, column.mzxid),
    pzxid: nodes.getLong(slot, column.pzxid),
    ctime: nodes.getLong(slot, column.ctime),
    mtime: nodes.getLong(slot, column.mtime),
    dataVersion: nodes.get(slot, column.version),
    cversion: nodes.get(slot, column.cversion),
    aclVersion: nodes.get(slot, column.aversion),
    ephemeralOwner: nodes.getLong(slot, column.ephemeralOwner),
  });
  return {
    find(path) {
      const slot = nodes.find(path);
      return slot < 0 ? null : record(slot);
    },
    *records() {
      for (const slot of nodes.walk()) yield record(slot);
    },
  };
}
