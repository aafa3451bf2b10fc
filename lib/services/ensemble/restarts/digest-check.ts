import type { EnsembleSnapshot } from './readiness';
import { reason, type Reason } from './reasons';

/**
 * Compares a restarted member's digest with the leader's at one zxid. Each transaction carries the leader's digest, and
 * the member counts a mismatch if its own differs. The count itself proves nothing: Apache 3.8.0 applies some
 * transactions twice (ZOOKEEPER-4394) while it loads or catches up, and counts each copy. Equal trees pass a new
 * transaction without a mismatch. Different trees fail every time.
 */

/** The number of failed comparisons that prove a difference. */
const failuresNeeded = 3;

export interface DigestVerdict {
  /** Waiting cannot help. */
  readonly isFinal: boolean;
  readonly reason: Reason;
}

export class DigestCheck {
  private counts = new Map<string, number>();
  /** The zxid after which transactions are compared. Null directly after a mismatch. */
  private from: string | null = null;
  private readonly failures = new Map<string, number>();

  constructor(
    private readonly member: string,
    /** Causes a transaction, because an idle ensemble compares nothing. */
    private readonly transact: () => void,
  ) {}

  /** Takes the next snapshot. Returns null if nothing suggests that the data differs. */
  next({ readings }: EnsembleSnapshot): DigestVerdict | null {
    const { member, failures } = this;
    const risen: string[] = [];
    for (const [name, { digestMismatches }] of readings) {
      // A reading from another source than `mntr` has no count.
      if (digestMismatches === null) continue;
      if (digestMismatches > (this.counts.get(name) ?? Infinity)) risen.push(name);
      this.counts.set(name, digestMismatches);
    }
    const count = this.counts.get(member);
    if (count === undefined) return null;
    const uncertain = { isFinal: false, reason: reason('uncompared', { member, count }) };
    if (risen.includes(member)) {
      for (const name of risen) failures.set(name, (failures.get(name) ?? 0) + 1);
      this.from = null;
      if (failures.get(member)! < failuresNeeded) return uncertain;
      // If others disagree with the leader too, discarding this member's data could destroy a correct copy.
      const isAlone = [...failures].every(([name, times]) => name === member || times < failuresNeeded - 1);
      return { isFinal: true, reason: reason(isAlone ? 'data' : 'leaderData', { member }) };
    }
    const { zxid } = readings.get(member)!;
    if (this.from === null && zxid !== null) {
      this.from = zxid;
      this.transact();
    }
    return count === 0 || (zxid !== null && zxid !== this.from) ? null : uncertain;
  }
}
