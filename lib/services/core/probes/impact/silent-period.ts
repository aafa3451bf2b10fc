import type { Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import { isNewProcess, isSameEpoch } from '../readings/member-row';
import { isSpread } from '../quorum/observations';
import type { Availability, JudgedMember } from '../quorum/quorum';
import { closes, isShared, type ProbeReading } from '../readings/reading';
import { stallMinMs } from './episodes';
import { blockingCount, listedVoters } from './service-state';
import { serves } from './stall-signs';

/** Judges a time in which no member was seen to serve, by what the members report when they serve again. Pure. */

/** A member's usual rate of writes and requests is measured over this time before the silence. */
const paceMs = 2 * minuteMs;
/** Writes must have continued at this share of the usual rate, because paused members also commit a few when they resume. */
const paceShareMin = 0.75;
/**
 * A member that had already served for longer than this when it answered again was only out of the console's reach. The
 * limit is tighter if it is judged by the counters, because an election resets them too.
 */
const justStartedMs = { byUptime: 20_000, byCounters: 2_000 };
/** Members that fell silent within this time failed together. The cluster kept serving without one that did so earlier. */
const togetherMs = 5_000;
/** Allows for the transactions that close and reopen the console's own sessions. */
const ownTransactions = 4;
/** Within this time, the other members notice that their leader is gone, and elect a new one. */
const electsWithinMs = 15_000;
/** Allows for the requests that a client sends when it reconnects. */
const packetsPerClient = 10;

/** The first and last reading of a period in which a member served without a restart or an election. */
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

/** Extrapolates `count`, which accumulated during a run, to a period of `ms`. */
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

/** Whether the ensemble began to serve only as the silence ended. Behind a shared address, only a new epoch shows that. */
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
 * Whether the whole ensemble had no leader until this member served again. The member alone may have been cut off, but
 * the others would then have kept or soon elected a leader, and the epoch would have more writes by now.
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
  /** The part of `watched` in which the members were silent. */
  silent: Span[] = [];
  private readonly runs: ReadonlyMap<string, Run | null>;

  constructor(found: Availability) {
    this.runs = new Map(listedVoters(found).map((one) => [one.name, lastRunOf(one)]));
  }

  /**
   * Returns whether the cluster worked or failed during the silence, or null if the answers so far do not show it. A pause
   * of all members stays unknown, because it looks like a stuck port-forward. A restart just before a cut-off console
   * reaches the members again makes the whole silence count as failed.
   */
  judge(found: Availability): 'worked' | 'failed' | null {
    const voters = listedVoters(found);
    const servedAt = Math.max(...this.runs.values().map((run) => run?.last.at ?? 0));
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
