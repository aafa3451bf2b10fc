import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { ProblemOf } from '@/lib/api/problems';
import type { Availability } from '@/lib/services/core/probes/quorum/quorum';
import type { Facts } from '../../facts/facts';

/** Decides the severity of a missing member or leader by the impact on clients. Pure. */

/** An election that takes longer than this has failed at least once. */
export const electionMs = 20_000;

/** Returns for how long the readings have shown no member that serves. Infinite if they never showed one. */
function withoutServiceMs({ members }: Availability): number {
  if (members.some(({ presence }) => presence === 'serving')) return 0;
  const ends = members.map(({ readings, served, contact }) =>
    served === null ? -Infinity : (readings[readings.lastIndexOf(served) + 1] ?? contact).at,
  );
  return Math.max(...members.map(({ contact }) => contact.at)) - Math.max(...ends);
}

/** Whether the members may only be electing a leader, as they do whenever the leader is restarted. */
export function mayBeElecting(availability: Availability): boolean {
  const { quorum, members } = availability;
  const listed = members.filter(({ isRemoved, served }) => !isRemoved && served?.role !== 'observer');
  const running = listed.filter(({ contact }) => contact.kind !== 'silent');
  const hasQuorum = quorum.holds ?? running.length > listed.length / 2;
  return hasQuorum && withoutServiceMs(availability) < electionMs;
}

/**
 * A missing member is a warning at first. A lost quorum is a critical problem by itself, so the member's warning can
 * outlast an election without delaying that alert.
 */
export function asAbsence<Kind extends ProblemKind>(
  problem: ProblemOf<Kind>,
  { absences, availability, now }: Facts,
): ProblemOf<Kind> {
  // A return of less than a minute does not restart the time until the absence becomes critical.
  const since = absences.starts[problem.member ?? ''] ?? problem.since;
  const isCritical =
    now - since >= absences.criticalAfterMs ||
    availability.quorum.mode === 'standalone' ||
    withoutServiceMs(availability) >= electionMs;
  const words = { ...problem.words, absentSince: String(since) };
  return { ...problem, tone: isCritical ? 'danger' : 'warn', words };
}
