import type { MemberRow } from './member-row';
import type { ProbeReading } from './reading';

/** Measures since when a running member has not served, while other members serve or did so. */

export interface MemberTrail {
  readonly name: string;
  /** The readings of the last minutes, oldest first. */
  readonly readings: readonly ProbeReading[];
}

export interface NonServingMember {
  readonly name: string;
  readonly since: number;
  /** `serving`: it served, then stopped. `start`: it has not joined since it started. `unknown`: never seen serving. */
  readonly after: 'serving' | 'start' | 'unknown';
}

const notServingMs = 20_000;
/** A joining member must first fetch the data from the leader. */
const joinsWithinMs = 30_000;
/** Readings are thinned out, so the other members may have served for this long after their last retained one. */
const samplingSlackMs = 5_000;
/** A process that has not answered for longer is considered hung. */
const answersWithinMs = 20_000;
const servingRoles: ReadonlySet<ProbeReading['role']> = new Set(['leader', 'follower', 'observer']);

/** Such a member replies that it is not serving, and sometimes closes the connection without a reply. */
const servesNothing = ({ up, role }: ProbeReading): boolean =>
  up && (role === 'looking' || role === 'readOnly' || role === 'unknown');
const serves = ({ role }: ProbeReading): boolean => servingRoles.has(role);

/** Returns when the member started, if it has not served since. It may close most connections, and so appear to be down. */
function startWithoutServing({ readings }: MemberTrail, row: MemberRow | undefined): number | null {
  const startedAt = row?.starts.at(-1);
  const last = readings.at(-1)!;
  // Nothing can be concluded about a member that has never reported its role.
  if (startedAt === undefined || row!.lastRole === null || last.silence === 'refused') return null;
  const since = readings.filter(({ at }) => at >= startedAt);
  const answers = since.some(({ up, at }) => up && last.at - at <= answersWithinMs);
  return answers && !since.some(serves) ? startedAt : null;
}

/** Returns since when it has answered without serving, or null if it serves or its state is unknown. */
function idleSince(readings: readonly ProbeReading[]): number | null {
  if (!servesNothing(readings.at(-1)!)) return null;
  // One different reading does not end the period: the process stalled briefly, or was elected and failed at once.
  const start =
    readings.findLastIndex((reading, index) => {
      const before = readings[index - 1];
      return !servesNothing(reading) && (before === undefined || !servesNothing(before));
    }) + 1;
  return readings.slice(start).some(({ role }) => role === 'looking' || role === 'readOnly')
    ? readings[start]!.at
    : null;
}

/** `sessionAt` is when the console's session proved that a member serves, although it answers no probe. */
export function notServing(
  trails: readonly MemberTrail[],
  rows: readonly MemberRow[],
  sessionAt = 0,
): NonServingMember[] {
  const servedUntil = (name: string) => {
    const others = trails.filter((other) => other.name !== name).map(({ readings }) => readings);
    const served = Math.max(0, ...others.map((readings) => readings.findLast(serves)?.at ?? 0));
    const isOn = others.some((readings) => readings.length > 0 && serves(readings.at(-1)!));
    return served === 0 || isOn ? served : served + samplingSlackMs;
  };
  return trails.flatMap((trail): NonServingMember[] => {
    const { name, readings } = trail;
    if (readings.length === 0 || serves(readings.at(-1)!)) return [];
    const row = rows.find((one) => one.name === name);
    const startedAt = startWithoutServing(trail, row);
    // No member serves during an election, so count only the time in which others served, even if they stopped later.
    const served = Math.max(servedUntil(name), sessionAt);
    if (startedAt !== null)
      return served - startedAt < joinsWithinMs ? [] : [{ name, since: startedAt, after: 'start' }];
    const since = idleSince(readings);
    if (since === null || served - since < notServingMs) return [];
    // Only a serving member reports a zxid.
    const hasServed = readings.some(serves) || (row?.lastZxid ?? null) !== null;
    return [{ name, since, after: hasServed ? 'serving' : 'unknown' }];
  });
}
