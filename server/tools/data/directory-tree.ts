import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots, type Folders, type SnapshotFile } from '@/server/storage/files';
import { readLog } from '@/server/storage/log-reader';
import { describeJump, Jumps } from '@/server/storage/jumps';
import { entryStart } from '@/server/storage/log-format';
import { readSnapshot, SnapshotDamage } from '@/server/storage/snapshot-reader';
import type { Database } from '@/server/processors/database';
import { column, rootSlot } from '@/server/tree/node-store';
import { readTxn } from '@/server/tree/txn';
import type { ComparedTree, NodeRecord } from './compare';
import { emptyDatabase } from './empty-database';

/** Loads a data directory's tree as a server would at startup, without changing any file. */

class Reached extends Error {}

/** Loads the newest readable snapshot at or before `upTo`. Returns null if there is none. */
async function loadSnapshot(
  folders: Folders,
  upTo: bigint,
  warn: (sentence: string) => void,
): Promise<Database | null> {
  const candidates = listSnapshots(folders.snapDir).filter(({ zxid }) => zxid <= upTo);
  for (const snapshot of candidates.reverse() as SnapshotFile[]) {
    const database = emptyDatabase();
    try {
      await readSnapshot(snapshot, database.beginRestore());
      return database;
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) throw error;
      warn(`${error.message}; an older one is used.`);
    }
  }
  return null;
}

function replay(database: Database, folders: Folders, upTo: bigint): void {
  const logs = listLogs(folders.logDir);
  const jumps = new Jumps(database, listSnapshots(folders.snapDir));
  const first = logs.findLastIndex((log) => log.zxid <= database.lastApplied + 1n);
  try {
    for (const log of logs.slice(Math.max(first, 0))) {
      const visit = (payload: Buffer, next: bigint, endOffset: number): void => {
        const last = database.lastApplied;
        if (next > upTo) throw new Reached();
        if (next <= last) return;
        if (next !== last + 1n)
          jumps.add({ file: log.path, offset: entryStart(payload, endOffset), last, next });
        database.apply(readTxn(payload));
        jumps.replayed();
      };
      readLog(log.path, visit, log === logs.at(-1));
    }
  } catch (error) {
    if (!(error instanceof Reached)) throw error;
  }
  const hole = jumps.hole();
  if (hole !== null) throw new StorageError(`Transactions are missing: ${describeJump(hole)}.`);
}

/** `upTo` is the last transaction to apply. Throws a StorageError if a server would not start either. */
export async function directoryDatabase(
  folders: Folders,
  upTo: bigint,
  warn: (sentence: string) => void,
): Promise<Database> {
  let database = await loadSnapshot(folders, upTo, warn);
  if (database === null) {
    if (listSnapshots(folders.snapDir).length > 0 || listLogs(folders.logDir).length === 0)
      throw new StorageError(`${folders.snapDir} holds no readable snapshot at or before that transaction.`);
    warn(`${folders.snapDir} holds no snapshot; its logs are assumed to begin with an empty tree.`);
    database = emptyDatabase();
    database.beginRestore().finish(0n);
  }
  replay(database, folders, upTo);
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
