import type { Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import { isNewProcess, isSameEpoch } from '../member-row';
import { isSpread } from '../observations';
import type { Availability, JudgedMember } from '../quorum';
import { closes, isShared, type ProbeReading } from '../reading';
import { stallMinMs } from './episodes';
import { blockingCount, listedVoters } from './service-state';
import { serves } from './stall-signs';

/** Judges a time in which no member was seen to serve, by what the members report when they serve again. Pure. */

/** A member's usual pace is that of this time before the silence. */
const paceMs = 2 * minuteMs;
/** Members that were paused commit a few writes as soon as they resume, so an advance of the zxid alone proves nothing. */
const paceShareMin = 0.75;
/**
 * A member that had already served for longer than this when it answered again was only out of the console's reach.
 * An election resets the counters too, so they must show a start at the very end of the silence.
 */
const justStartedMs = { byUptime: 20_000, byCounters: 2_000 };
/** The cluster has served without a member that fell silent earlier, as when only its port-forward ended. */
const togetherMs = 5_000;
/** The console's own sessions may have ended and begun again. */
const ownTransactions = 4;
/** By then the others have noticed that their leader is gone, and have another. */
const electsWithinMs = 15_000;
/** The requests with which a client comes back. */
const packetsPerClient = 10;

/** Two readings of one run of a member. */
interface Run {
  readonly first: ProbeReading;
  readonly last: ProbeReading;
}

function lastRunOf({ readings }: JudgedMember): Run | null {
  const last = readings.findLast(serves);
  if (last === undefined) return null;
  const isEarlier = (one: ProbeReading) =>
    one.at < last.at &&
    (last.at - one.at > paceMs || !isSameEpoch(one, last) || one.packetsReceived! > last.packetsReceived!);
  return { first: readings[readings.findLastIndex(isEarlier) + 1]!, last };
}

/** Returns how many a count would have gained in this time, at the pace of a run. */
const atPace = ({ first, last }: Run, count: number, ms: number): number =>
  last.at > first.at ? (count * ms) / (last.at - first.at) : 0;

const committedIn = ({ first, last }: Run): number =>
  isSameEpoch(first, last) ? Number(BigInt.asIntN(33, BigInt(last.zxid!) - BigInt(first.zxid!))) : 0;

/** `own` is the number of transactions that the console's own sessions may have caused. */
function keptWriting(run: Run, after: ProbeReading, own: number): boolean {
  const { last } = run;
  const expected = atPace(run, committedIn(run), after.at - last.at);
  const hasWaited = after.latencyMax! >= stallMinMs && after.latencyMax! > last.latencyMax!;
  const committed = committedIn({ first: last, last: after }) - own;
  const isSameTerm = isShared(after) ? isSameEpoch(last, after) : !isNewProcess(last, after);
  return isSameTerm && !hasWaited && expected > 0 && committed >= expected * paceShareMin;
}

/** `answers` are the readings since the member's silence, of which the last is the first in which it serves. */
function hasJustRestarted(run: Run, answers: readonly ProbeReading[], silentAt: number): boolean {
  const after = answers.at(-1)!;
  const { first, last } = run;
  const wasStarting = answers.length > 1;
  // A standalone server is without service only while it starts.
  if (wasStarting && last.role === 'standalone') return true;
  if (!isNewProcess(last, after)) return false;
  const withinMs = after.at - silentAt + justStartedMs[after.uptimeMs === null ? 'byCounters' : 'byUptime'];
  if (wasStarting || after.uptimeMs !== null) return wasStarting || after.uptimeMs! <= withinMs;
  const usual = atPace(run, last.packetsReceived! - first.packetsReceived!, withinMs);
  return after.packetsReceived! <= usual + packetsPerClient * (1 + (after.connections ?? 0));
}

/** Behind a shared address, no member's counters continue, but a new epoch shows when the ensemble began to serve. */
function hasJustBegun(run: Run, one: JudgedMember, wasStarting: boolean, silentAt: number): boolean {
  const { at, zxid, uptimeMs } = one.row.reading!;
  if (zxid === null || epochOf(BigInt(zxid)) <= epochOf(BigInt(run.last.zxid ?? zxid))) return false;
  if (wasStarting) return true;
  if (uptimeMs !== null) return uptimeMs <= at - silentAt + justStartedMs.byUptime;
  const usual = atPace(run, committedIn(run), at - silentAt + justStartedMs.byCounters);
  // Without writes, an election at any time of the silence would look the same.
  return usual > 0 && zxidCounter(BigInt(zxid)) <= BigInt(Math.ceil(usual) + ownTransactions);
}

/**
 * One member without a leader may only be cut off from the others. But they would then have kept their leader, or elected
 * one early, and have written since.
 */
function endedWithElection(run: Run, { readings }: JudgedMember): boolean {
  const since = readings.filter(({ at }) => at > run.last.at);
  const index = since.findIndex(serves);
  const first = since.find(({ role }) => role === 'looking');
  const last = since[index - 1];
  const after = since[index];
  if (
    last?.role !== 'looking' ||
    !after?.zxid ||
    since.slice(0, index).some(({ role }, at) => at > 1 && role === 'down')
  )
    return false;
  const writesIn = (ms: number): number => atPace(run, committedIn(run), ms);
  const allowed = Math.ceil(writesIn(after.at - last.at + justStartedMs.byCounters)) + ownTransactions;
  const zxid = BigInt(after.zxid);
  const isNew =
    epochOf(zxid) > epochOf(BigInt(run.last.zxid ?? after.zxid)) && zxidCounter(zxid) <= BigInt(allowed);
  return isNew && writesIn(last.at - first!.at - electsWithinMs) > allowed;
}

export class SilentPeriod {
  /** The time between the readings around it, without the time in which the console did not run. */
  watched: Span[] = [];
  /** The part of that in which the members were silent. */
  silent: Span[] = [];
  private readonly runs: ReadonlyMap<string, Run | null>;

  constructor(found: Availability) {
    this.runs = new Map(listedVoters(found).map((one) => [one.name, lastRunOf(one)]));
  }

  /** Returns null while the members that have answered show neither. */
  judge(found: Availability): 'worked' | 'failed' | null {
    const voters = listedVoters(found);
    const servedAt = Math.max(...[...this.runs.values()].map((run) => run?.last.at ?? 0));
    let restarted = 0;
    for (const member of voters) {
      const { name, readings } = member;
      const run = this.runs.get(name) ?? null;
      if (voters.length === 1 && run !== null && endedWithElection(run, member)) return 'failed';
      const index = readings.findLastIndex((one) => !one.up || one.silence !== undefined || closes(one));
      const since = readings.slice(index + 1);
      const answers = since.slice(0, since.findIndex(serves) + 1);
      const silentAt = readings[index]?.at ?? -Infinity;
      if (run === null || answers.length === 0 || silentAt < run.last.at) continue;
      if (keptWriting(run, answers.at(-1)!, 2 * (voters.length + 1))) return 'worked';
      if (isSpread(member) && hasJustBegun(run, member, answers.length > 1, silentAt)) return 'failed';
      if (
        member.row.sharedAt === null &&
        servedAt - run.last.at <= togetherMs &&
        hasJustRestarted(run, answers, silentAt)
      )
        restarted += 1;
    }
    return restarted >= blockingCount(found) ? 'failed' : null;
  }
}
