import { memberName, type Member } from '@/lib/base/connection-string';
import { backoffMaxMs, backoffMs, shuffled } from './backoff';

/** Chooses the next member to dial. Each member is tried once per round, with a delay between rounds. */
export class Rounds {
  private members: Member[];
  private next = 0;
  private attempts = 0;
  /** The number of consecutive members that closed the connection without sending anything. */
  private silent = 0;

  constructor(
    members: readonly Member[],
    private readonly random: () => number,
  ) {
    this.members = shuffled(members, random);
  }

  /** Whether every member has been tried since the last stable connection. */
  get isFailing(): boolean {
    return this.attempts >= this.members.length;
  }

  /** Whether a whole round has failed and the next one has begun. */
  get isPastFirstRound(): boolean {
    return this.attempts > this.members.length;
  }

  /** Members close silently if they have no quorum, or if their data is older than the client's last zxid. */
  get allAreSilent(): boolean {
    return this.silent >= this.members.length;
  }

  /**
   * Returns the delay before the next attempt. When the members return, a surviving session expires after its timeout,
   * so the delay is at most a quarter of that.
   */
  pauseMs(sessionTimeoutMs: number | null): number {
    if (this.attempts === 0 || this.attempts % this.members.length !== 0) return 0;
    const maxMs = sessionTimeoutMs === null ? backoffMaxMs : Math.min(backoffMaxMs, sessionTimeoutMs / 4);
    return Math.min(maxMs, backoffMs(this.attempts / this.members.length, this.random()));
  }

  nextMember(): Member {
    const member = this.members[this.next % this.members.length]!;
    this.next += 1;
    this.attempts += 1;
    return member;
  }

  /** Counts a name with several addresses as several members. */
  countAddresses(member: Member, count: number): void {
    const isSame = (other: Member): boolean => memberName(other) === memberName(member);
    const known = this.members.filter(isSame).length;
    for (let more = known; more < count; more += 1) this.members.push(member);
    for (let less = known; less > Math.max(1, count); less -= 1)
      this.members.splice(this.members.findLastIndex(isSame), 1);
  }

  /** Dials the same member again, for example to open a new session after an expiry. */
  stay(): void {
    this.attempts = 0;
    this.next += this.members.length - 1;
  }

  markSilent(): void {
    this.silent += 1;
  }

  resetSilent(): void {
    this.silent = 0;
  }

  resetBackoff(): void {
    this.attempts = 0;
  }
}
