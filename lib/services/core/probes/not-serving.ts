import type { MemberRow } from './member-row';
import type { Reading } from './reading';

/** Members that run and serve nothing, while others do or did. Pure. */

export interface MemberTrail {
  readonly name: string;
  /** Oldest first, some minutes of them. */
  readonly readings: readonly Reading[];
}

export interface Idle {
  readonly name: string;
  readonly since: number;
  /** It served and stopped by itself; it was started and did not join since; or it was never seen to serve. */
  readonly after: 'serving' | 'start' | 'unknown';
}

const notServingMs = 20_000;
/** A member that joins gets the data from the leader first. */
const joinsWithinMs = 30_000;
/** Not each reading is kept: when the others stop, the last one in which they served may be missing. */
const unkeptMs = 5_000;
/** A process that gave no answer for longer hangs. */
const answersWithinMs = 20_000;
const servingRoles: ReadonlySet<Reading['role']> = new Set(['leader', 'follower', 'observer']);

/** It answers that it serves nothing, and at times closes without an answer. */
const servesNothing = ({ up, role }: Reading): boolean => up && (role === 'looking' || role === 'unknown');
const serves = ({ role }: Reading): boolean => servingRoles.has(role);

/** When it was started, where it has not served since. It may close most connections, and then seems to be down. */
function startedWithout({ readings }: MemberTrail, row: MemberRow | undefined): number | null {
  const startedAt = row?.starts.at(-1);
  const last = readings.at(-1)!;
  // Of a member that never said its role, nothing follows.
  if (startedAt === undefined || row!.lastRole === null || last.silence === 'refused') return null;
  const since = readings.filter(({ at }) => at >= startedAt);
  const answers = since.some(({ up, at }) => up && last.at - at <= answersWithinMs);
  return answers && !since.some(serves) ? startedAt : null;
}

/** Since when it answers and serves nothing; null where it serves, or need not tell whether it does. */
function idleSince(readings: readonly Reading[]): number | null {
  if (!servesNothing(readings.at(-1)!)) return null;
  // A single reading of another kind does not end it: the process hung for a moment, or was elected and failed at once.
  const start =
    readings.findLastIndex((reading, index) => {
      const before = readings[index - 1];
      return !servesNothing(reading) && (before === undefined || !servesNothing(before));
    }) + 1;
  return readings.slice(start).some(({ role }) => role === 'looking') ? readings[start]!.at : null;
}

export function notServing(trails: readonly MemberTrail[], rows: readonly MemberRow[]): Idle[] {
  const servedUntil = (name: string) => {
    const others = trails.filter((other) => other.name !== name).map(({ readings }) => readings);
    const served = Math.max(0, ...others.map((readings) => readings.findLast(serves)?.at ?? 0));
    const isOn = others.some((readings) => readings.length > 0 && serves(readings.at(-1)!));
    return served === 0 || isOn ? served : served + unkeptMs;
  };
  return trails.flatMap((trail): Idle[] => {
    const { name, readings } = trail;
    if (readings.length === 0) return [];
    const row = rows.find((one) => one.name === name);
    const startedAt = startedWithout(trail, row);
    // In an election nobody serves. Where the others served on, it also counts after they stopped.
    const served = servedUntil(name);
    if (startedAt !== null)
      return served - startedAt < joinsWithinMs ? [] : [{ name, since: startedAt, after: 'start' }];
    const since = idleSince(readings);
    if (since === null || served - since < notServingMs) return [];
    // Only one that serves tells a zxid.
    const hasServed = readings.some(serves) || (row?.lastZxid ?? null) !== null;
    return [{ name, since, after: hasServed ? 'serving' : 'unknown' }];
  });
}
