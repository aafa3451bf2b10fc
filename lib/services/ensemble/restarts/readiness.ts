import { type EnsembleFacts, restartRefusals } from '../members/restart-advice';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { reason, type Reason } from './reasons';

/** Checks whether an ensemble is healthy and can lose a member now. Pure. */

/** The state of all members at one point in time. */
export interface EnsembleSnapshot extends EnsembleFacts {
  readonly readings: ReadonlyMap<string, ProbeReading>;
}

export const serves = (reading: ProbeReading | null | undefined): boolean =>
  ['leader', 'follower', 'observer'].includes(reading?.role ?? '');

export const leaderOf = ({ readings }: EnsembleSnapshot): ProbeReading | undefined =>
  readings.values().find(({ role }) => role === 'leader');

export function absence(member: string, reading: ProbeReading): Reason | null {
  if (reading.hop !== undefined) return { cause: 'tunnel', ...reading.hop };
  return serves(reading) ? null : reason(reading.up ? 'unread' : 'down', { member });
}

/** A new leader reports the start of its epoch, not a transaction. Followers reach it only with the first write. */
function isBehind(zxid: string | null, goal: string | null | undefined): boolean {
  if (zxid === null || goal === null || goal === undefined) return false;
  return BigInt.asUintN(32, BigInt(goal)) !== 0n && BigInt(zxid) < BigInt(goal);
}

/** Returns null if all members serve under one leader and have reached its zxid from the previous snapshot. */
export function whyUnhealthy(snapshot: EnsembleSnapshot, before: EnsembleSnapshot): Reason | null {
  const all = [...snapshot.readings];
  const [absent] = all.flatMap(([member, reading]) => absence(member, reading) ?? []);
  if (absent !== undefined) return absent;
  const count = (wanted: string): number => all.filter(([, { role }]) => role === wanted).length;
  if (count('leader') !== 1) return reason('noLeader');
  const { syncedFollowers, syncedObservers, learners } = leaderOf(snapshot)!;
  const followers = Math.max(count('follower'), (snapshot.quorum.voters ?? 0) - 1);
  if (syncedFollowers !== null && syncedFollowers < followers)
    return reason('notSynced', { synced: syncedFollowers, all: followers });
  if (learners !== null && syncedFollowers !== null && syncedObservers !== null)
    if (learners > syncedFollowers + syncedObservers) return reason('snapshot');
  const behind = all.find(([, { zxid }]) => isBehind(zxid, leaderOf(before)?.zxid));
  return behind === undefined ? null : reason('behind', { member: behind[0] });
}

export function whyNotReady(
  snapshot: EnsembleSnapshot,
  before: EnsembleSnapshot,
  member: string,
  calmMs: number,
): Reason | null {
  const broken = whyUnhealthy(snapshot, before);
  const [refusal] = restartRefusals(snapshot, member, calmMs);
  if (broken !== null || refusal === undefined) return broken;
  const { why, members, waitMs } = refusal;
  if (why === 'recentElection') return reason(why, { seconds: Math.ceil((waitMs ?? 0) / 1000) });
  return reason(why, { member: members.join(', ') });
}

/** Returns an obstacle that waiting cannot remove, or null. */
export function whyImpossible(snapshot: EnsembleSnapshot): Reason | null {
  const { quorum, members, readings } = snapshot;
  if (quorum.mode === 'standalone') return reason('standalone');
  const isPartial = quorum.voters === null && quorum.writes === 'yes';
  if (isPartial || (quorum.voters ?? 0) > members.filter(({ role }) => role !== 'observer').length)
    return reason('hidden');
  const removed = quorum.removed?.find((name) => !serves(readings.get(name)));
  if (removed !== undefined) return reason('removed', { member: removed });
  if (!readings.values().every(serves)) return null;
  const needed = members.find(({ name }) =>
    restartRefusals(snapshot, name, 0).some(({ why }) => why === 'noSpare'),
  );
  return needed === undefined ? null : reason('noSpare', { member: needed.name });
}
