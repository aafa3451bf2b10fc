import { systems as systemNames } from '@/lib/base/systems';
import type { Reach } from '@/lib/access/roles';
import type { Problem } from '@/lib/api/problems';
import type { Facts } from './facts';

/**
 * What somebody is told of problems who may see only a part of the cluster. Figures of members are for everybody; znodes and clients
 * are only for those who may read them. Pure.
 */

/** Whoever sees all znodes and all clients is told everything. */
export const isToldAll = (reach: Reach): boolean => reach.hasAll('read') && reach.hasAll('clients');

/** Judged by these, the worst znode that somebody sees speaks for its kind, and not a hidden one. */
export function factsWithin(facts: Facts, reach: Reach): Facts {
  const seen = ({ path }: { readonly path: string }): boolean => reach.at('read', path);
  const usedBy = ({ path }: { readonly path: string }): boolean => reach.at('clients', path);
  const { limits, locks, circles, closed, queues, systems } = facts;
  return {
    ...facts,
    limits: { ...limits, znodes: limits.znodes.filter(seen), quotas: limits.quotas.filter(seen) },
    locks: locks.filter(usedBy),
    circles: circles.filter(({ paths }) => paths.every((path) => reach.at('clients', path))),
    closed: closed.filter(seen),
    queues: queues.filter(seen),
    // A finding speaks of all that is below its root.
    systems: systems.filter(({ root }) => reach.below('read', root)),
    // They count znodes of others too.
    drifts: [],
  };
}

/** Without the znode, nothing is left to say of these. */
const ofOneZnode: ReadonlySet<Problem['kind']> = new Set([
  'stuckQueue',
  'closedSubtree',
  ...systemNames,
  'sequenceNearEnd',
  'answerNearLimit',
  'quotaZnodesNearLimit',
  'quotaDataNearLimit',
]);
const ofClients: ReadonlySet<Problem['kind']> = new Set(['deadlock', 'ownerlessLock', 'stuckLock']);

/** How many others there are counts hidden ones too. */
function withoutOthers(problem: Problem): Problem {
  const { kind, words } = problem;
  const told = kind === 'closedSubtree' ? { ...problem, value: 1 } : problem;
  return words?.['others'] === undefined ? told : { ...told, words: { ...words, others: 'no' } };
}

/** One problem without hidden znodes and clients; null where nothing is left of it. */
export function problemWithin(problem: Problem, reach: Reach): Problem | null {
  if (isToldAll(reach)) return problem;
  const { kind, words, origin } = problem;
  const { place = null, client = null } = origin ?? {};
  // It may name any znode below its root.
  if (kind === 'check') return reach.below('read', place?.path ?? '/') ? problem : null;
  const isPlaceSeen = place !== null && reach.at('read', place.path);
  const isClientSeen = reach.hasAll('clients') || (place !== null && reach.at('clients', place.path));
  if (ofClients.has(kind)) {
    // A deadlock names a znode for each of its clients.
    const paths = words?.['paths']?.split(', ') ?? [];
    return isClientSeen && paths.every((path) => reach.at('clients', path)) ? withoutOthers(problem) : null;
  }
  if (ofOneZnode.has(kind) && place !== null && !isPlaceSeen) return null;
  if (kind === 'breakingConnections' && !isClientSeen) return null;
  const left = { place: isPlaceSeen ? place : null, client: isClientSeen ? client : null };
  const told = origin === undefined ? withoutOthers(problem) : { ...withoutOthers(problem), origin: left };
  if (kind !== 'heavyReads' && kind !== 'passingSessions') return told;
  const known = isClientSeen ? told : { ...told, words: { ...words, who: 'unknown' } };
  if (kind !== 'heavyReads' || isPlaceSeen) return known;
  return { ...known, against: null, words: { ...known.words, what: 'some' } };
}
