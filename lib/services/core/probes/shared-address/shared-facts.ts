import type { MemberRole } from '@/lib/api/overview';
import { epochOf } from '@/lib/protocol/zxid';
import type { SrvrAnswer } from '@/lib/services/core/command-output/state';
import { votingFollowers } from '../quorum/observations';
import {
  closes,
  type LeaderCount,
  nothingMeasured,
  type ProbeReading,
  readingOf,
  roleOf,
  type SharedFacts,
  shortVersion,
} from '../readings/reading';

/** Keeps what holds for the whole ensemble, whichever of its members answers at a shared address. Pure. */

/** A member may lag, so a lower zxid counts only after no answer has reached the highest one for this long. */
const headKeptMs = 60_000;
/** A probe reaches the leader only by chance, so its follower count stays valid for several probes. */
const countKeptMs = 90_000;
const roleKeptMs = 600_000;
const quorumRoles = ['leader', 'follower', 'observer'] as const;

const epochIn = (zxid: string | null): number | null => (zxid === null ? null : epochOf(BigInt(zxid)));

export class SharedRecord {
  private head: { readonly zxid: string; readonly at: number } | null = null;
  private count: (LeaderCount & { readonly epoch: number | null }) | null = null;
  /** Whether a leader has reported the epoch of `head`. */
  private isLeadersEpoch = false;
  private readonly roles = new Map<MemberRole, SharedFacts['answers'][number]>();

  /** The highest zxid that a member has recently reported. */
  get zxid(): string | null {
    return this.head?.zxid ?? null;
  }

  /** Whether this answer shows a transaction that no earlier one did. */
  isAhead({ zxid }: SrvrAnswer): boolean {
    return zxid !== null && (this.head === null || BigInt(zxid) > BigInt(this.head.zxid));
  }

  /** `states` are the answers to `srvr` of one probe, and `reading` is its result. */
  add(
    reading: ProbeReading,
    states: readonly SrvrAnswer[],
  ): Pick<SharedFacts, 'answers' | 'isLeadersEpoch' | 'count'> {
    const { at } = reading;
    const earlier = epochIn(this.zxid);
    for (const { zxid } of states) if (zxid !== null) this.addZxid(at, zxid);
    const epoch = epochIn(this.zxid);
    // A balancer without members still accepts connections.
    const isSilent = !reading.up || (states.length === 0 && closes(reading));
    if (epoch !== earlier || isSilent) this.forget(['leader']);
    if (reading.role === 'looking' || reading.role === 'readOnly') this.forget(quorumRoles);
    // A leader that was cut off keeps its role until it notices.
    const current = states.filter(({ mode, zxid }) => mode !== 'leader' || epochIn(zxid) === epoch);
    for (const { mode, version } of current)
      this.addRole({ at, role: roleOf(mode), version: shortVersion(version) });
    this.isLeadersEpoch ||= current.some(({ mode }) => mode === 'leader');
    if (reading.version !== null && (reading.role !== 'leader' || current.length === states.length))
      this.addRole({ at, role: reading.role, version: reading.version });
    const answers = [...this.roles.values()].filter((one) => Math.abs(at - one.at) <= roleKeptMs);
    return { answers, isLeadersEpoch: this.isLeadersEpoch, count: this.countAfter(reading) };
  }

  private forget(roles: readonly MemberRole[]): void {
    for (const role of roles) this.roles.delete(role);
    this.isLeadersEpoch = false;
  }

  private addZxid(at: number, zxid: string): void {
    const { head } = this;
    if (head === null || BigInt(zxid) >= BigInt(head.zxid) || Math.abs(at - head.at) > headKeptMs)
      this.head = { zxid, at };
  }

  private addRole(answer: SharedFacts['answers'][number]): void {
    if (answer.role !== 'unknown') this.roles.set(answer.role, answer);
  }

  /**
   * ClickHouse Keeper counts a follower as synced even if it is gone. Apache's leader also counts one that keeps loading
   * its data, or that has another member's id.
   */
  private countAfter(reading: ProbeReading): LeaderCount | null {
    const { at, role, productName } = reading;
    const epoch = epochIn(this.zxid);
    const followers =
      role === 'leader' && productName !== 'ClickHouse Keeper' ? votingFollowers(reading) : null;
    if (role === 'looking' || epoch !== this.count?.epoch) this.count = null;
    const last = this.count;
    if (followers !== null) {
      const since = last !== null && followers <= last.followers && last.at <= at ? last.since : at;
      const highest = Math.max(followers, last?.highest ?? 0);
      // `since` restarts when the count first falls below its maximum, because followers are missing from then on.
      const isFirstFall = last !== null && followers < last.followers && last.followers === last.highest;
      this.count = { at, followers, highest, epoch, since: isFirstFall ? at : since };
    }
    return this.count !== null && Math.abs(at - this.count.at) <= countKeptMs ? this.count : null;
  }
}

/** Returns a reading without the figures of one member, so that it can be compared with those of others. */
export function ensembleReading(reading: ProbeReading): ProbeReading {
  const { at, up, role, source, fault, silence, blindSpots, sharedAt, shared } = reading;
  const { version, product, productName, zxid, znodes, ephemerals, dataBytes, quorumSize } = reading;
  const measured = {
    ...nothingMeasured,
    version,
    product,
    productName,
    zxid,
    znodes,
    ephemerals,
    dataBytes,
    quorumSize,
    outstanding: shared?.outstanding ?? null,
    syncedFollowers: shared?.count?.followers ?? null,
  };
  const parts = { up, role, source, fault, silence, blindSpots, sharedAt, shared };
  return readingOf({ at, probeMs: 0 }, parts, measured);
}
