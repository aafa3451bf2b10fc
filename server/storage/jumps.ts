import { formatZxid, zxidCounter, zxidEpoch } from '@/lib/protocol/zxid';
import type { Replayable } from './contract';
import type { DataFile } from './files';

/**
 * Classifies jumps (missing zxids) in the logs. There are two cases that look alike:
 *
 * - A hole: an Apache follower that received a snapshot continues in the log that it had open. Only that snapshot has
 *   the missing transactions.
 * - A skipped zxid: an Apache leader assigned a zxid to a request that it could not turn into a transaction (a multi
 *   with a null path). Nothing is missing.
 *
 * A snapshot named after a zxid inside the jump proves a hole, because that transaction existed. Otherwise the digests
 * decide: the drift is 0 or unchanged only if nothing is missing. Digests are not conclusive between two epochs: trees
 * that differ in a Stat, as those of Apache's members can, have a different drift from each leader.
 */

/** Returns the number of zxids missing between two transactions. The unused rest of an epoch does not count. */
export function skippedBetween(last: bigint, next: bigint): bigint {
  return zxidEpoch(next) > zxidEpoch(last) ? zxidCounter(next) - 1n : next - last - 1n;
}

export interface Jump {
  readonly file: string;
  /** The offset of the entry after the jump. */
  readonly offset: number;
  readonly last: bigint;
  readonly next: bigint;
}

/** Judges a jump without digests and snapshots. A single missing zxid is then assumed to be skipped. */
export const isHoleByZxids = ({ last, next }: Pick<Jump, 'last' | 'next'>): boolean =>
  skippedBetween(last, next) > 1n;

interface TrackedJump extends Jump {
  readonly driftBefore: bigint | null;
  /** The last known drift after the jump, or null if there is none. */
  driftAfter: bigint | null;
  /** The drift after the jump is 0 or the same as before. */
  isAccounted: boolean;
}

export class Jumps {
  private readonly all: TrackedJump[] = [];
  /** The jumps that are not accounted for yet. */
  private open: TrackedJump[] = [];

  constructor(
    private readonly state: Pick<Replayable, 'drift'>,
    /** All snapshots, including unreadable ones. */
    private readonly snapshots: readonly DataFile[],
  ) {}

  /** Call this before replaying the transaction after the jump. */
  add(jump: Jump): void {
    const driftBefore = this.state.drift?.() ?? null;
    const tracked: TrackedJump = { ...jump, driftBefore, driftAfter: null, isAccounted: false };
    this.all.push(tracked);
    this.open.push(tracked);
  }

  /** Call this after every transaction. */
  replayed(): void {
    if (this.open.length === 0) return;
    const drift = this.state.drift?.() ?? null;
    if (drift === null) return;
    for (const jump of this.open) {
      jump.driftAfter = drift;
      jump.isAccounted = drift === 0n || drift === jump.driftBefore;
    }
    this.open = this.open.filter(({ isAccounted }) => !isAccounted);
  }

  /** Returns the first jump that lacks transactions, or null. Call this after the replay. */
  hole(): Jump | null {
    return this.all.find((jump) => this.isHole(jump)) ?? null;
  }

  /** Returns the jumps that skip zxids but show no sign of missing transactions. */
  skips(): Jump[] {
    return this.all.filter((jump) => skippedBetween(jump.last, jump.next) > 0n && !this.isHole(jump));
  }

  private isHole({ last, next, driftAfter, isAccounted }: TrackedJump): boolean {
    const between = this.snapshots.filter(({ zxid }) => zxid > last && zxid < next);
    // No transaction has the counter 0.
    if (between.some(({ zxid }) => zxidCounter(zxid) !== 0n)) return true;
    if (isAccounted) return false;
    const skipped = skippedBetween(last, next);
    if (skipped === 0n) return between.length > 0 && driftAfter !== null;
    return driftAfter !== null || isHoleByZxids({ last, next });
  }
}

export function describeJump({ file, offset, last, next }: Jump): string {
  return `${file} continues with ${formatZxid(next)} at offset ${offset}, but the transaction before it is ${formatZxid(last)}`;
}
