import type { ProblemOf } from '@/lib/api/problems';
import type { DriftFact } from '@/lib/services/core/databases/comparison-store';
import type { ProblemDetector } from '../../facts/facts';

type Kind = 'drift' | 'notCompared';

/** Reports saved comparisons that find differences or cannot run. The oldest one represents all. Pure. */
export const driftProblems: ProblemDetector<Kind> = ({ drifts }) => {
  const oldest = [...drifts].sort((left, right) => left.since - right.since);
  const problemOf = (kind: Kind, found: readonly DriftFact[]): ProblemOf<Kind>[] => {
    const [first, ...others] = found;
    if (first === undefined) return [];
    const { name, since, differences, fault } = first;
    const value = differences ?? 0;
    const more = kind === 'drift' && others.length > 0 ? found.length : others.length;
    return [
      {
        kind,
        tone: 'warn',
        member: null,
        since,
        value,
        against: null,
        isCertain: true,
        // The problem counts the other comparisons too, so it needs their sources.
        sources: [
          ...new Map(
            found.flatMap(({ sources }) => sources).map((one) => [`${one.cluster} ${one.path}`, one]),
          ).values(),
        ],
        words: {
          comparison: name,
          fault: fault ?? '',
          several: value === 1 ? 'no' : 'yes',
          more: more === 0 ? 'no' : String(more),
        },
      },
    ];
  };
  return [
    ...problemOf(
      'drift',
      oldest.filter(({ fault }) => fault === null),
    ),
    ...problemOf(
      'notCompared',
      oldest.filter(({ fault }) => fault !== null),
    ),
  ];
};
