import { problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { isSystem } from '@/lib/api/applications/systems';

/**
 * A problem of one kind and member can change what it says: a lock is released and another is stuck, or an election
 * becomes a lost quorum. Each such phase has its own start. A figure that only rises and falls makes no new phase. Pure.
 */

/** These words name what the problem is about. */
const topicWords = ['paths', 'comparison', 'setting', 'lossAt'];
/** These words select or fill the problem's sentence, and are not measurements. */
const stateWords = [
  'how',
  'why',
  'what',
  'of',
  'by',
  'cause',
  'code',
  'where',
  'lost',
  'members',
  'readOnly',
  'unread',
  'missing',
  'clusters',
];
/** A number with its unit, or several as in `1 min 5 s`. Digits in a name are not matched. */
const figures = /(?<![\w/.:-])(?:\d[\d,.]*(?: (?:ms|s|min|h|d|[KMGT]?i?B)\b)? ?)+/g;

const isLowerWorse: ReadonlySet<ProblemKind> = new Set([
  'noLeader',
  'clientsGone',
  'certificateNearEnd',
  'consoleDiskFull',
  'consoleDiskFilling',
] as const);
const toneRanks = { note: 0, warn: 1, danger: 2 } as const;

/** An application, a broker or a check's znode begins a new phase only when it goes down or comes back. */
export const hasOwnSubject = ({ kind, target }: Pick<Problem, 'kind' | 'target'>): boolean =>
  target !== undefined && (kind === 'check' || isSystem(kind));

/** Other kinds only add a path as a clue to the cause. */
function pathOf({ kind, origin }: Problem): string | undefined {
  const { place, verdict } = problemKinds[kind];
  return verdict === 'none' && (place === null || place === 'at') ? origin?.place?.path : undefined;
}

function stateOf({ kind, value, against, words }: Problem): string {
  return JSON.stringify([
    stateWords.map((name) => words?.[name]),
    words?.['en']?.replace(figures, '#'),
    kind === 'noLeader' && words?.['lost'] === 'yes' && value,
    kind === 'clientsGone' && against,
    kind === 'certificateNearEnd' && value <= 0,
  ]);
}

export function isSameTopic(one: Problem, other: Problem): boolean {
  // The path may be found later than the problem.
  const path = pathOf(one);
  const otherPath = pathOf(other) ?? path;
  const isSamePath = path === undefined || path === otherPath;
  return isSamePath && topicWords.every((name) => one.words?.[name] === other.words?.[name]);
}

export const isSamePhase = (one: Problem, other: Problem): boolean =>
  hasOwnSubject(one)
    ? one.isDown === other.isDown
    : isSameTopic(one, other) && stateOf(one) === stateOf(other);

/** Whether a new phase must be recorded however brief it is. */
export const isGraver = (found: Problem, kept: Problem): boolean =>
  toneRanks[found.tone] > toneRanks[kept.tone] ||
  (found.isDown === true && kept.isDown !== true) ||
  (found.kind === 'noLeader' && found.tone === kept.tone && found.value < kept.value);

/** Returns the worse of two readings of one phase. The severity counts before the effect, and that before the value. */
export function worse(kept: Problem, found: Problem): Problem {
  const rise = isLowerWorse.has(found.kind) ? kept.value - found.value : found.value - kept.value;
  const harm = (found.affected ?? 0) - (kept.affected ?? 0);
  return (toneRanks[found.tone] - toneRanks[kept.tone] || harm || rise) > 0 ? found : kept;
}
