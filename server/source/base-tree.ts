import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { JuteError } from '@/lib/jute/error';
import { zxidNone } from '@/lib/protocol/zxid';
import type { Database } from '@/server/processors/database';
import { statOf } from '@/server/storage/blocking';
import type { SnapshotSink } from '@/server/storage/contract';
import type { DataFile } from '@/server/storage/files';
import { readSnapshot, SnapshotDamage } from '@/server/storage/snapshot-reader';
import { znodesMax } from '@/server/tree/node-store';
import { newestIn } from '@/server/tree/tree-snapshot';
import { withCompression } from './find';
import { newDatabase, shortened, SourceError, type LoadOptions } from './source';

/** The tree of one snapshot, to which later transactions are applied. */
export interface BaseTree {
  readonly database: Database;
  /** Null for the empty tree before the first transaction. */
  readonly file: DataFile | null;
  /** The tree has all transactions up to this one. */
  readonly zxid: bigint;
  /** Writes continued while the snapshot was taken, so it may have parts of the transactions up to this one. */
  readonly endZxid: bigint;
  /** False without a digest, as before 3.6: a later deletion or change of an ACL then leaves no trace. */
  readonly isEndKnown: boolean;
  /** The time of the newest value. */
  readonly timeMs: number;
}

export function emptyBase(): BaseTree {
  const database = newDatabase(true);
  database.beginRestore().finish(0n);
  return { database, file: null, zxid: 0n, endZxid: 0n, isEndKnown: true, timeMs: 0 };
}

export function requireRoom(file: string, znodes: number): void {
  if (znodes > znodesMax)
    throw new SourceError(`${file} has more than ${znodesMax} znodes, which is the limit.`);
}

class SnapshotLoad {
  readonly database: Database;
  readonly restore: Required<SnapshotSink>;
  znodes = 0;
  lastPath = '';
  private digestZxid: bigint | null = null;

  constructor(
    private readonly file: DataFile,
    hasDigests: boolean,
    private readonly onProgress: LoadOptions['onProgress'],
  ) {
    this.database = newDatabase(hasDigests);
    this.restore = this.database.beginRestore();
  }

  readonly pause = (): Promise<void> => {
    this.onProgress?.(this.file.path, this.znodes, 0);
    return new Promise((resolve) => setImmediate(resolve));
  };

  get sink(): SnapshotSink {
    const { restore } = this;
    return {
      ...restore,
      node: (znode, reader) => {
        requireRoom(this.file.path, this.znodes);
        restore.node(znode, reader);
        this.znodes += 1;
        this.lastPath = znode;
      },
      digest: (zxid, treeDigest) => restore.digest((this.digestZxid = zxid), treeDigest),
      finish() {},
    };
  }

  finish(): BaseTree {
    const { database, file, digestZxid } = this;
    const newest = newestIn(database.tree);
    const endZxid = [digestZxid ?? 0n, file.zxid].reduce((max, one) => (one > max ? one : max), newest.zxid);
    const zxid = file.zxid === zxidNone ? endZxid : file.zxid;
    this.restore.finish(zxid);
    const isEndKnown = (digestZxid !== null && digestZxid >= newest.zxid) || endZxid === 0n;
    return { database, file, zxid, endZxid, isEndKnown, timeMs: newest.timeMs };
  }
}

/** The offset in the reader's message counts from its buffer, so it is left out. */
export function damageOf(error: SnapshotDamage): string {
  const cause = error.cause as Error;
  return shortened(cause instanceof JuteError ? cause.reason : cause.message);
}

/** Throws SnapshotDamage. Digests cost a third of the time, and only logs need them. */
export async function loadBase(file: DataFile, hasDigests: boolean, options: LoadOptions): Promise<BaseTree> {
  const snapshot = withCompression(file);
  const load = new SnapshotLoad(file, hasDigests, options.onProgress);
  const crcs = hasDigests ? options.crcHelper?.(snapshot, statOf(file.path).size) : null;
  const end = load.restore.inBulk(crcs?.rows ?? (() => null));
  try {
    await readSnapshot(snapshot, load.sink, { pause: load.pause, beforeFinish: async () => end() });
  } finally {
    crcs?.stop();
  }
  return load.finish();
}

/** Loads the znodes before the damage. */
export async function salvageBase(file: DataFile, options: LoadOptions): Promise<[BaseTree, SourceNote]> {
  const load = new SnapshotLoad(file, false, options.onProgress);
  let detail = 'its compression is damaged';
  try {
    await readSnapshot(withCompression(file), load.sink, { pause: load.pause, salvages: true });
  } catch (error) {
    if (!(error instanceof SnapshotDamage)) throw error;
    detail = damageOf(error);
  }
  if (load.znodes === 0) throw new SourceError(`${file.path} has no readable znode: ${detail}.`);
  const place = { file: path.basename(file.path), path: shortened(load.lastPath || '/'), count: load.znodes };
  return [load.finish(), { kind: 'fileDamaged', ...place, detail }];
}
