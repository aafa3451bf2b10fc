import { epochOf } from '@/lib/protocol/zxid';
import type { SrvrAnswer } from '@/lib/services/core/command-output/state';
import { type ProbeReading, roleOf, startOf, uptimeSlackMs } from '../readings/reading';
import { answerersAt, type AskSrvr, hasDropped, isZxidLower, seriesLength } from './turns';

/**
 * Detects whether one address leads to several members, before a reading from it is used. A load balancer is
 * detected with a quick series of `srvr` commands, which is sent at the start and whenever a reading is
 * inconsistent with the previous one. An address that has moved to another member is detected only by a
 * contradiction between two readings. Only members that serve show that an address is shared, so an outage during which
 * the console starts is alerted, but counts as unknown time. Pure.
 */

/** An address counts as shared for this long after the last evidence that several members answer there. */
const sharedMs = 600_000;
const recheckMs = 120_000;
/** Readings carry `switchedAt` for this long, because rates are computed between samples up to 12.5 minutes apart. */
const switchKeptMs = 900_000;
/** Requests per second above twice the recent peak that are accepted without a check. */
const rateSlack = 20;
/** The share of the peak that remains after each reading. */
const peakDecay = 0.95;

/** What one probe has found at the address. */
export interface AddressReply {
  readonly reading: ProbeReading;
  /** The reply to `srvr`. The reading may come from another connection. */
  readonly srvr: SrvrAnswer;
  /** Identifies the console's connections to the address that stayed open throughout the probe. */
  readonly open: readonly number[];
}

export type Attribution = Required<Pick<ProbeReading, 'sharedAt' | 'switchedAt'>>;

const keepsConnection = (before: AddressReply, after: AddressReply): boolean =>
  before.open.some((one) => after.open.includes(one));

/** Whether the member reports fewer connections than the console has to the address, including the one for `srvr`. */
const lacksOwnConnections = ({ srvr, open }: AddressReply): boolean =>
  hasDropped(open.length + 1, srvr.connections);

/** Whether the uptimes are those of two processes. A restart or an election cannot predate the previous reading. */
function hasOtherStart(before: ProbeReading, after: ProbeReading): boolean {
  const was = startOf(before);
  const is = startOf(after);
  if (was === null || is === null || after.at < before.at) return false;
  // `probeMs` excludes the wait for an HTTP endpoint that did not answer, so the uptime may have been read later.
  const latest = is.latest + uptimeSlackMs + ((after.countedAt ?? after.at) - after.at);
  if (latest < was.earliest) return true;
  return latest < before.at && after.uptimeMs! + uptimeSlackMs < before.uptimeMs!;
}

/**
 * Whether the role changed within one epoch, which suggests another member. A newly elected leader reports a new epoch.
 * A former leader reports the old epoch until the next write, but it has closed all its connections.
 */
function hasOtherRoleWithoutElection(before: AddressReply, after: AddressReply): boolean {
  const was = before.srvr;
  const is = after.srvr;
  if (was.zxid === null || is.zxid === null || isZxidLower(was.zxid, is.zxid)) return false;
  const epoch = epochOf(BigInt(is.zxid));
  // ClickHouse Keeper has no epochs.
  if (epoch === 0 || epoch !== epochOf(BigInt(was.zxid))) return false;
  if (was.mode === 'follower' && is.mode === 'leader') return true;
  return was.mode === 'leader' && is.mode === 'follower' && keepsConnection(before, after);
}

/** One member cannot go from observer to leader within an epoch: it must become a voter and win an election first. */
const leadsAfterObserving = ({ srvr: was }: AddressReply, { srvr: is }: AddressReply): boolean =>
  was.mode === 'observer' &&
  is.mode === 'leader' &&
  was.zxid !== null &&
  is.zxid !== null &&
  epochOf(BigInt(is.zxid)) > 0 &&
  epochOf(BigInt(is.zxid)) === epochOf(BigInt(was.zxid));

/** Whether the two connections of one probe may have reached different members. */
const isMixed = ({ reading, srvr }: AddressReply): boolean =>
  reading.role !== roleOf(srvr.mode) || hasDropped(srvr.received, reading.packetsReceived);

function goesBack(
  { reading: before, srvr: was }: AddressReply,
  { reading: after, srvr: is }: AddressReply,
): boolean {
  return (
    was.mode !== is.mode ||
    was.version !== is.version ||
    isZxidLower(was.zxid, is.zxid) ||
    hasDropped(was.received, is.received) ||
    hasDropped(before.packetsReceived, after.packetsReceived)
  );
}

function rateOf({ reading: before }: AddressReply, { reading: after }: AddressReply): number {
  const requests = (after.packetsReceived ?? 0) - (before.packetsReceived ?? Infinity);
  return Math.max(0, (requests * 1_000) / Math.max(1_000, after.at - before.at));
}

/** Whether a jump of the counters may come from a move of the address, rather than from load. */
const mayHaveMoved = (before: AddressReply, after: AddressReply): boolean =>
  hasDropped(before.reading.latencyMax, after.reading.latencyMax) ||
  (lacksOwnConnections(after) && !lacksOwnConnections(before)) ||
  (before.open.length > 0 && !keepsConnection(before, after));

/** Whether the packet count fell while the uptime grew, as after `srst` or a move of the address to another member. */
const dropsWhileRunning = ({ reading: before }: AddressReply, { reading: after }: AddressReply): boolean =>
  hasDropped(before.packetsReceived, after.packetsReceived) && hasDropped(after.uptimeMs, before.uptimeMs);

export class AddressMonitor {
  /** The last probe that a serving member answered. */
  private last: AddressReply | null = null;
  /** Whether the probe after `last` found no serving member. */
  private wasInterrupted = false;
  private peakRate = 0;
  private checkedAt = -Infinity;
  private sharedAt: number | null = null;
  private switchedAt: number | null = null;
  private hasAlternated = false;

  /** With `checksFirst`, the first reading triggers a series of `srvr`. Otherwise it is trusted until one contradicts it. */
  constructor(private readonly checksFirst: boolean) {}

  get isShared(): boolean {
    return this.sharedAt !== null;
  }

  /** Whether a series of `srvr` has shown that successive connections reach different members. */
  get isSpread(): boolean {
    return this.isShared && this.hasAlternated;
  }

  /** Call it for each probe, in order. `addressReply` is null if no serving member answered `srvr`. */
  async attribute(at: number, addressReply: AddressReply | null, ask: AskSrvr): Promise<Attribution> {
    if (addressReply !== null) await this.judge(addressReply, ask);
    this.last = addressReply ?? this.last;
    this.wasInterrupted = addressReply === null;
    // `sharedAt` does not expire while no member serves, because no new evidence can arrive then.
    if (addressReply !== null && this.sharedAt !== null && Math.abs(at - this.sharedAt) > sharedMs) {
      this.sharedAt = null;
      this.hasAlternated = false;
    } else if (this.sharedAt !== null) this.switchedAt = at;
    if (this.switchedAt !== null && Math.abs(at - this.switchedAt) > switchKeptMs) this.switchedAt = null;
    return { sharedAt: this.sharedAt, switchedAt: this.switchedAt };
  }

  private async judge(next: AddressReply, ask: AskSrvr): Promise<void> {
    const { last } = this;
    const { at } = next.reading;
    if (last !== null && this.isOtherMember(last, next)) {
      const isDue = !this.isShared || Math.abs(at - this.checkedAt) >= recheckMs;
      this.sharedAt = at;
      if (isDue && !this.hasAlternated) await this.check(next, ask, seriesLength.thorough);
      return;
    }
    const rate = last === null || this.isShared ? 0 : rateOf(last, next);
    const isJump = rate > 2 * this.peakRate + rateSlack;
    this.peakRate = Math.max(rate, this.peakRate * peakDecay);
    if (last !== null && (dropsWhileRunning(last, next) || (isJump && mayHaveMoved(last, next))))
      this.switchedAt = at;
    const length = this.seriesFor(next, isJump);
    if (length > 0) await this.check(next, ask, length);
  }

  private async check({ reading: { at }, srvr }: AddressReply, ask: AskSrvr, length: number): Promise<void> {
    this.checkedAt = at;
    const answerers = await answerersAt(srvr, ask, length);
    if (answerers === 'several') {
      this.sharedAt = at;
      this.hasAlternated = true;
    } else if (answerers === 'unsure') this.switchedAt = at;
  }

  private isOtherMember(last: AddressReply, next: AddressReply): boolean {
    return (
      hasOtherStart(last.reading, next.reading) ||
      leadsAfterObserving(last, next) ||
      (!this.wasInterrupted && hasOtherRoleWithoutElection(last, next))
    );
  }

  /** Returns how many `srvr` to send now. */
  private seriesFor(next: AddressReply, isJump: boolean): number {
    const { last } = this;
    if (this.isShared) {
      const provenAt = Math.max(this.checkedAt, this.hasAlternated ? this.sharedAt! : -Infinity);
      const isDue = Math.abs(next.reading.at - provenAt) >= recheckMs;
      return isDue ? seriesLength.thorough : 0;
    }
    if (isJump || isMixed(next)) return seriesLength.thorough;
    if (last === null) return this.checksFirst ? seriesLength.routine : 0;
    const isOdd = goesBack(last, next) || (lacksOwnConnections(next) && !lacksOwnConnections(last));
    return isOdd ? seriesLength.thorough : 0;
  }
}
