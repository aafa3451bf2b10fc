import type { Acl, Stat } from '@/lib/protocol/data';

/** What the recorder keeps of each change of a znode. Paths are the ensemble's own, without any chroot. */

/**
 * `sessionEnd`: an ephemeral went with its session. `gap`: nobody told what happened from `sinceMs` to `atMs`. Where its `before` is null, the
 * trees of both moments were compared, and the changes before it with the same `sinceMs` are all differences. Where it is undefined, what
 * changed in between is not known.
 */
export const recordedKinds = ['create', 'set', 'acl', 'delete', 'sessionEnd', 'gap'] as const;
export type RecordedKind = (typeof recordedKinds)[number];

/** What a znode was at one moment. */
export interface Image {
  readonly stat: Stat;
  readonly data: Buffer | null;
  readonly acl: readonly Acl[];
}

export interface ChangeFacts {
  readonly kind: RecordedKind;
  readonly path: string;
  /** When the transaction was made, by the console's clock (`leader-clock.ts`). */
  readonly atMs: number;
  /** 0 where it is not known, as after a gap. */
  readonly zxid: bigint;
  /** Who did it; 0 where it is not known. */
  readonly session: bigint;
  /** Where the time is not known exactly, as in a gap: it happened between this and `atMs`. */
  readonly sinceMs: number | null;
}

/** A change on its way to the disk. */
export interface ChangeDraft extends ChangeFacts {
  /** Null where there was no znode, undefined where that is not known. */
  readonly before: Image | null | undefined;
  readonly after: Image | null;
  /** Writes of the same path just before this one that the history lacks. */
  readonly thinned?: number;
}

export interface KeptDraft extends ChangeDraft {
  readonly id: number;
  readonly thinned: number;
}

/** What a znode was, its value and ACL by their places in the block. */
export interface StoredImage {
  readonly stat: Stat;
  readonly value: number;
  readonly acl: number;
}

/** A change as it is read again, without its values. */
export interface StoredChange extends ChangeFacts {
  readonly id: number;
  readonly thinned: number;
  readonly before: StoredImage | null | undefined;
  readonly after: StoredImage | null;
}
