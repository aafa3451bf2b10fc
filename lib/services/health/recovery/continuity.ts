import { quorumOf } from '@/lib/data/recovery/election';
import { epochOf } from '@/lib/protocol/zxid';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { isServing } from './record';

/**
 * Determines which members the console has seen as part of the history that now serves. Zxids cannot prove that: members
 * that start empty use the same epochs again. So it needs an unbroken observation, and is never stored. Pure.
 */

export type WatchedReading = Pick<
  ProbeReading,
  'at' | 'probeMs' | 'role' | 'zxid' | 'silence' | 'uptimeMs' | 'elections' | 'quorumSize'
>;

export interface WatchedMember {
  readonly name: string;
  readonly reading: WatchedReading;
}

interface LastServing {
  /** The last reading in which it served. */
  readonly served: WatchedReading;
  readonly zxid: bigint;
  /** The number of the round with that reading. */
  readonly round: number;
  /** The round since which it has served without an election. */
  readonly termSince: number;
  /** The round since which one process has kept its data. */
  readonly processSince: number;
  /** The worst state since that reading. `away`: it did not answer, or the console did not ask. */
  readonly meanwhile: 'serving' | 'electing' | 'away';
  readonly latest: WatchedReading;
}

export interface Continuity {
  readonly round: number;
  readonly lastServings: ReadonlyMap<string, LastServing>;
  /** The members that were part of the history that served last. Null until the console has seen one serve. */
  readonly inHistory: ReadonlySet<string> | null;
}

export const noContinuity: Continuity = { round: 0, lastServings: new Map(), inHistory: null };

/** Members can be replaced unnoticed between readings that are further apart. */
const gapMaxMs = 60_000;
const uptimeSlackMs = 2_000;

const servesEnsemble = (reading: WatchedReading): boolean =>
  isServing(reading) && reading.role !== 'standalone' && reading.zxid !== null;

function withReading(lastServing: LastServing, reading: WatchedReading): LastServing {
  const gapMs = reading.at - lastServing.latest.at;
  const isAway =
    lastServing.meanwhile === 'away' || reading.silence !== undefined || reading.role === 'standalone';
  if (isAway || gapMs < 0 || gapMs > gapMaxMs) return { ...lastServing, latest: reading, meanwhile: 'away' };
  return { ...lastServing, latest: reading, ...(!servesEnsemble(reading) && { meanwhile: 'electing' }) };
}

function isSameTerm({ served, zxid, meanwhile }: LastServing, reading: WatchedReading): boolean {
  if (reading.role !== served.role || reading.elections !== served.elections) return false;
  const isSameEpoch = epochOf(BigInt(reading.zxid!)) === epochOf(zxid);
  if (reading.uptimeMs === null || served.uptimeMs === null) return isSameEpoch && meanwhile === 'serving';
  // An election resets the uptime. Until the first write of a term, only its leader reports the new epoch.
  const leastMs = served.uptimeMs + Math.max(0, reading.at - served.at - served.probeMs) - uptimeSlackMs;
  return reading.uptimeMs >= leastMs && (isSameEpoch || reading.role !== 'leader');
}

/** A new process counts its elections from the start. */
const wasElectedAgain = ({ served, meanwhile }: LastServing, { elections }: WatchedReading): boolean =>
  meanwhile !== 'away' && served.elections !== null && (elections ?? 0) > served.elections;

function lastServingAfter(
  earlier: LastServing | undefined,
  reading: WatchedReading,
  round: number,
): LastServing | undefined {
  if (earlier?.latest === reading) return earlier;
  const before = earlier && withReading(earlier, reading);
  if (!servesEnsemble(reading)) return before;
  const zxid = BigInt(reading.zxid!);
  const fresh = { served: reading, latest: reading, zxid, round, termSince: round, processSince: round };
  const lastServing = { ...fresh, meanwhile: 'serving' } as const;
  if (before === undefined || zxid < before.zxid) return lastServing;
  const { termSince, processSince } = before;
  if (isSameTerm(before, reading)) return { ...lastServing, termSince, processSince };
  return wasElectedAgain(before, reading) ? { ...lastServing, processSince } : lastServing;
}

/** Whether the `serving` members continue the history in which `one` last served. */
function isContinuedBy(one: LastServing, serving: readonly LastServing[]): boolean {
  if (serving.every(({ zxid }) => zxid < one.zxid)) return false;
  const leader = serving.find(({ served }) => served.role === 'leader');
  if ((leader === undefined ? serving : [leader]).some(({ termSince }) => termSince <= one.round))
    return true;
  // An election keeps every acknowledged write only if none of its voters has lost data.
  const voters = serving.filter(({ served }) => served.role !== 'observer');
  const size = voters[0]?.served.quorumSize ?? Infinity;
  return voters.length >= quorumOf(size) && voters.every(({ processSince }) => processSince <= one.round);
}

/** `rows` has the latest reading of every member. */
export function advanceContinuity(earlier: Continuity, rows: readonly WatchedMember[]): Continuity {
  const up = rows.filter(({ reading }) => servesEnsemble(reading));
  // A member may belong to the history of either leader.
  if (up.filter(({ reading }) => reading.role === 'leader').length > 1)
    return { ...earlier, inHistory: new Set() };
  const round = earlier.round + 1;
  const lastServings = new Map<string, LastServing>();
  for (const { name, reading } of rows) {
    const lastServing = lastServingAfter(earlier.lastServings.get(name), reading, round);
    if (lastServing !== undefined) lastServings.set(name, lastServing);
  }
  if (up.length === 0) return { ...earlier, round, lastServings };
  const serving = up.map(({ name }) => lastServings.get(name)!);
  const kept = [...lastServings].filter(([, one]) => serving.includes(one) || isContinuedBy(one, serving));
  return { round, lastServings, inHistory: new Set(kept.map(([name]) => name)) };
}
