import type { ClusterEvent } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import type { StoredTerm } from '@/lib/services/core/databases/terms';

/**
 * Chooses the terms that begin with a known election. The others begin when the console first saw their leader.
 * Adds the elections whose leader is unknown. Pure.
 */

/** If the previous leader was last seen longer ago, the console may have been suspended. */
const gapMaxMs = 300_000;

function isObserved(
  { term }: StoredTerm,
  previous: StoredTerm | undefined,
  events: readonly ClusterEvent[],
): boolean {
  if (term.fromExact || term.departure !== null) return true;
  // There is no departure after a long outage, or after several elections in a row.
  const promotion = events.find(
    ({ at, member, to }) => at === term.from && member === term.leader && to === 'leader',
  );
  if (promotion === undefined) return false;
  if (promotion.from === 'looking') return true;
  if (previous === undefined) return false;
  // A leader that was only out of reach may have been elected long before it answered again.
  return term.from - previous.seenAt <= gapMaxMs || hasEndedOutage(term.from, term.leader, events);
}

/** Followers of the new leader are read in the same round, or in the next one. */
const roundMs = 60_000;

/** Whether another member had no leader until about this time. */
const hasEndedOutage = (from: number, leader: string, events: readonly ClusterEvent[]): boolean =>
  events.some(
    (event) => event.member !== leader && event.from === 'looking' && Math.abs(event.at - from) <= roundMs,
  );

/** `terms` must be newest first, so that the next one in the list has the previous leader. */
function namedElections(terms: readonly StoredTerm[], events: readonly ClusterEvent[]): TimelineEntry[] {
  return terms.flatMap((stored, index): TimelineEntry[] => {
    const { term } = stored;
    const previous = terms[index + 1];
    if (!isObserved(stored, previous, events)) return [];
    const before = previous?.term.leader ?? null;
    return [{ kind: 'leader', at: term.from, until: null, lasts: false, term, before }];
  });
}

/** A member that is also listed under its own address may show the same election, with its leader. */
export function electionsOf(terms: readonly StoredTerm[], events: readonly ClusterEvent[]): TimelineEntry[] {
  const named = namedElections(terms, events);
  const unnamed = events.flatMap(({ kind, at, to }): TimelineEntry[] => {
    if (kind !== 'election') return [];
    const epoch = Number(to);
    const isNamed = named.some(
      (one) => one.kind === 'leader' && one.term.epoch === epoch && Math.abs(one.at - at) <= gapMaxMs,
    );
    return isNamed ? [] : [{ kind, at, until: null, lasts: false, epoch }];
  });
  return [...named, ...unnamed];
}
