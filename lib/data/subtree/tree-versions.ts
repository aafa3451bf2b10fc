/**
 * Numbers the states of a tree. Every change of a znode is a transaction, so the number stays the same while the zxid
 * does, or while only transactions that change no znode have raised it. Pure.
 */

/** The position of a tree in its sequence of transactions. */
export interface TreePosition {
  /** The zxids of different sources cannot be compared. */
  readonly source: string;
  /** The lowest and the highest zxid of the members that answered. */
  readonly low: bigint;
  readonly high: bigint;
}

export class TreeVersions {
  private last: TreePosition | null = null;
  private version = 0;

  /** `changesNothing` is true if no transaction after `from` and up to `to` changed a znode. */
  constructor(private readonly changesNothing: (from: bigint, to: bigint) => boolean) {}

  /** Returns the same number as the last call only if no znode has changed. An unknown position counts as a change. */
  at(position: TreePosition | null): number {
    if (!this.isUnchanged(position)) this.version += 1;
    this.last = position;
    return this.version;
  }

  private isUnchanged(position: TreePosition | null): boolean {
    const { last } = this;
    if (last === null || position?.source !== last.source || position.low < last.low) return false;
    return position.high === last.low || this.changesNothing(last.low, position.high);
  }
}
