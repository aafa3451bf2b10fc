import { isOutageKind, problemKindNames, subjectOf } from './problem-kinds';
import type { Problem } from './problems';

/** The one order of problems, for the API and all pages. Browsers load this, so it has no schema. */

const tones = { danger: 0, warn: 1, note: 2 } as const;
const kindRanks = new Map(problemKindNames.map((kind, index) => [kind, index]));
/** Up to this kind, a member or the whole ensemble fails its clients. */
const lastOutageRank = kindRanks.get('unlistedDown')!;

/** Writes never depend on an observer, however long it has been missing. */
const isMissingObserver = ({ kind, isOfObserver }: Problem): boolean =>
  isOfObserver === true && isOutageKind(kind);

const toneRankOf = (problem: Problem): number =>
  Math.max(tones[problem.tone], isMissingObserver(problem) ? tones.warn : tones.danger);

function kindRankOf(problem: Problem): number {
  if (problem.isDown === true) return lastOutageRank + 0.25;
  return isMissingObserver(problem) ? lastOutageRank + 0.5 : kindRanks.get(problem.kind)!;
}

const trueLast = (left: unknown, right: unknown): number => Number(Boolean(left)) - Number(Boolean(right));

/**
 * Sorts by severity. Then come ZooKeeper's own outages, the subjects that are down, and the rest with causes before
 * their effects (the order of the kinds). Among equals, the problem that affects more comes first, and then the older one.
 */
export function byUrgency(left: Problem, right: Problem): number {
  return (
    toneRankOf(left) - toneRankOf(right) ||
    trueLast(left.unchecked, right.unchecked) ||
    kindRankOf(left) - kindRankOf(right) ||
    (right.affected ?? 0) - (left.affected ?? 0) ||
    trueLast(left.isOfObserver, right.isOfObserver) ||
    left.since - right.since
  );
}

/** Identifies a problem within its cluster. */
export const problemKey = (problem: Pick<Problem, 'kind' | 'member' | 'check' | 'target'>): string =>
  JSON.stringify([problem.kind, subjectOf(problem)]);

/** The start that every page shows. */
export const startOf = ({ began, since }: Problem): number => began ?? since;
