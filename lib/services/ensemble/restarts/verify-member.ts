import { averagesOf } from '@/lib/services/core/probes/readings/intervals';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { OpenStep, Plan, Settings } from './plan';
import { leaderOf, type EnsembleSnapshot } from './readiness';
import { reason, type Reason } from './reasons';

/** Latency is acceptable below `fastMs`, or below `slowFactor` times its value before the restart. */
const fastMs = 100;
const slowFactor = 3;
const changesShown = 5;

/** Returns the slowest member's average between two snapshots, or its overall average if it reports no sums. */
export function latencyMs(before: EnsembleSnapshot, snapshot: EnsembleSnapshot): number {
  const averages = [...snapshot.readings].flatMap(([member, reading]) => {
    if (reading.updateCount === null) return reading.latencyAvg ?? [];
    const pair = [before.readings.get(member)!, reading];
    return [
      ...averagesOf(pair, 'updateSumMs', 'updateCount'),
      ...averagesOf(pair, 'readSumMs', 'readCount'),
    ].map(({ value }) => value);
  });
  return Math.max(0, ...averages);
}

export function whySlow(
  { attempt }: OpenStep,
  before: EnsembleSnapshot,
  snapshot: EnsembleSnapshot,
): Reason | null {
  const ms = latencyMs(before, snapshot);
  const limit = Math.max(fastMs, slowFactor * attempt.latencyMs);
  return ms > limit ? reason('slow', { ms: Math.ceil(ms), limit: Math.floor(limit) }) : null;
}

/** As `options.version`, turns the version check off. The API does not accept this value. */
export const anyVersion = '';

/** `3.9` matches any `3.9.x`. */
export function wrongVersion(
  { member, attempt }: OpenStep,
  { version }: ProbeReading,
  options: Plan['options'],
): Reason | null {
  const wanted = options.version ?? attempt.version;
  if (wanted === null || wanted === anyVersion || version === wanted) return null;
  const matchesPrefix =
    options.version !== null && ['.', '-'].some((mark) => version?.startsWith(wanted + mark));
  return matchesPrefix ? null : reason('version', { member, runs: version ?? '?', wanted });
}

export function wrongSettings(
  { member, attempt }: OpenStep,
  now: Settings,
  { newSettings }: Plan['options'],
): Reason | null {
  const was = attempt.settings ?? {};
  const changes = Object.keys({ ...was, ...now })
    // Releases report different settings, but all report every server line.
    .filter(
      (key) => was[key] !== now[key] && ((key in was && key in now) || /^(server|group|weight)\./.test(key)),
    )
    .filter((key) => !newSettings || key === 'serverId')
    .map((key) => `${key} ${was[key] ?? '–'} → ${now[key] ?? '–'}`);
  return changes.length === 0
    ? null
    : reason('settings', { member, changes: changes.slice(0, changesShown).join(', ') });
}

/** Detects a different znode count at the leader's zxid. This also works for members without digests. */
export function wrongZnodeCount(
  { member }: OpenStep,
  before: EnsembleSnapshot,
  snapshot: EnsembleSnapshot,
): Reason | null {
  const { zxid, version } = snapshot.readings.get(member)!;
  const differs = (one: EnsembleSnapshot): boolean => {
    const own = one.readings.get(member)!;
    const leader = leaderOf(one);
    if (zxid === null || own.zxid !== zxid || leader?.zxid !== zxid || leader.version !== version)
      return false;
    return own.znodes !== null && leader.znodes !== null && own.znodes !== leader.znodes;
  };
  return differs(before) && differs(snapshot) ? reason('data', { member }) : null;
}
