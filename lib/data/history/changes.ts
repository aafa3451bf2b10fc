import type { Acl, Stat } from '@/lib/protocol/data';

/** The recorder's record of each znode change. Paths are absolute, without any chroot. */

/**
 * - `sessionEnd`: an ephemeral znode was deleted with its session.
 * - `gap`: nothing was recorded from `sinceMs` to `atMs`. If its `before` is null, the trees at both times were
 *   compared, and the preceding changes with the same `sinceMs` are all the differences. If it is undefined, the
 *   changes in the gap are unknown. A gap with another path than `/` concerns only the watches of that znode. If it has
 *   a `thinned` count, that many changes of the znode's children were too brief for a one-time watch.
 */
export const recordedKinds = ['create', 'set', 'acl', 'delete', 'sessionEnd', 'gap'] as const;
export type RecordedKind = (typeof recordedKinds)[number];

export interface ZnodeImage {
  readonly stat: Stat;
  readonly data: Buffer | null;
  readonly acl: readonly Acl[];
}

export interface ChangeFacts {
  readonly kind: RecordedKind;
  readonly path: string;
  /** The time of the transaction, by the console's clock (`leader-clock.ts`). */
  readonly atMs: number;
  /** 0 if unknown, for example after a gap. */
  readonly zxid: bigint;
  /** The session that made the change, or 0 if unknown. */
  readonly session: bigint;
  /** Set if the exact time is unknown, as in a gap: the change happened between this time and `atMs`. */
  readonly sinceMs: number | null;
}

/** A change that is not written yet. */
export interface ChangeDraft extends ChangeFacts {
  /** Null if the znode did not exist, undefined if that is unknown. */
  readonly before: ZnodeImage | null | undefined;
  readonly after: ZnodeImage | null;
  /** The number of writes to the same path that were dropped just before this one. */
  readonly thinned?: number;
}

export interface DraftWithId extends ChangeDraft {
  readonly id: number;
  readonly thinned: number;
}

/** A znode's state, with its value and ACL as indexes into the block's body. */
export interface StoredImage {
  readonly stat: Stat;
  readonly value: number;
  readonly acl: number;
}

/** A change as read from a block's head, without its values. */
export interface StoredChange extends ChangeFacts {
  readonly id: number;
  readonly thinned: number;
  readonly before: StoredImage | null | undefined;
  readonly after: StoredImage | null;
}
