import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import type { SnapshotPreamble } from '@/lib/protocol/snapshot';

/**
 * The interfaces between storage and the replicated state (tree, sessions). Storage knows file formats, disks and
 * ordering, but nothing about paths, watches or permissions.
 */

/** The state while a snapshot is written: fixed at `zxid` for sessions and ACLs, and fuzzy for nodes. */
export interface SnapshotCursor extends SnapshotPreamble {
  /** The last processed zxid when the snapshot began. It names the file, and replay starts after it. */
  readonly zxid: bigint;
  /** Writes up to `nodesMax` more nodes (see snapshot-format), parents first. Returns false when none is left. */
  writeNodes(writer: JuteWriter, nodesMax: number): boolean;
  /** Returns the current digest and its zxid, or null if the state itself may be fuzzy. Called after the last node. */
  digest(): { readonly zxid: bigint; readonly treeDigest: bigint } | null;
}

export interface Snapshotable {
  beginSnapshot(): SnapshotCursor;
  /** Clears the state. The sink's methods are then called in file order. */
  beginRestore(): SnapshotSink;
}

/** Returns a chunk of the tree's rows with precomputed CRCs, or null if it is not ready. Call in ascending order. */
export type PreparedRows = (chunk: number) => Int32Array | null;

export interface SnapshotSink {
  session(sessionId: bigint, timeoutMs: number): void;
  acl(aclId: bigint, acl: readonly Acl[]): void;
  /** Reads one node's `buffer data, long aclId, StatPersisted` after its path. Throws if the parent is missing. */
  node(path: string, reader: JuteReader): void;
  /**
   * Starts a bulk load before the first node. Nothing may read the state until the returned function is called after
   * the last node. That function throws like `node`.
   */
  inBulk?(preparedRows: PreparedRows): () => void;
  digest(zxid: bigint, treeDigest: bigint): void;
  /** Called after the whole snapshot is read. It represents the state at `zxid`. */
  finish(zxid: bigint): void;
}

/** Replays logged transactions in order. Must be idempotent, because a fuzzy snapshot may contain later changes. */
export interface Replayable {
  /** `payload` is the TxnHeader, body and optional TxnDigest, as in the log. It is valid only during the call. */
  replay(payload: Buffer): void;
  /**
   * Returns the state's digest minus the last transaction's digest, so 0 if they match. Returns null if that is
   * unknown: there is no digest, or a fuzzy snapshot is still ahead of the replay.
   */
  drift?(): bigint | null;
}

/**
 * The transaction log. An entry is written in place: `begin()` returns the writer, the caller writes the payload, and
 * `end(zxid)` seals it. Sealed entries go to disk together (group commit), at the end of the event loop turn or as soon
 * as the current sync returns. `onSynced(count)` then reports that the oldest `count` sealed entries are on disk.
 * Nothing may be acknowledged before that.
 */
export interface TxnLog {
  begin(): JuteWriter;
  end(zxid: bigint): void;
  onSynced: (count: number) => void;
  /** Called if a write or sync fails. The server must stop, and nothing more is acknowledged. */
  onFailure: (error: Error) => void;
  /** The next entry starts a new file (called when a snapshot begins). */
  roll(): void;
  /** Sealed entries not yet on disk. */
  readonly pending: number;
  /** Resolves once everything sealed is on disk and the file is closed. */
  close(): Promise<void>;
}
