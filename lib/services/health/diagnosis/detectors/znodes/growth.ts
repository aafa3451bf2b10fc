import type { GaugeName } from '@/lib/api/measures';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import { figureOf } from '../../evidence/differences';
import { evidenceOf } from '../../evidence/evidence';
import type { ProblemDetector } from '../../facts/facts';
import { growingWatches } from './growing-watches';

/** Finds metrics that grew far above their baseline. Pure. */

type Kind = 'moreConnections' | 'moreWatches' | 'moreEphemerals' | 'moreZnodes' | 'moreData';

/** The minimum factor and the minimum increase for each metric. It is normal for a small cluster to double. */
const growths: readonly (readonly [Kind, GaugeName, times: number, least: number])[] = [
  ['moreConnections', 'connections', 3, 200],
  ['moreWatches', 'watches', 3, 20_000],
  ['moreEphemerals', 'ephemerals', 3, 2_000],
  ['moreZnodes', 'znodes', 2, 50_000],
  ['moreData', 'dataBytes', 2, 100_000_000],
];

const grew = (what: GaugeName, from: number, to: number, at: number) =>
  evidenceOf([observed('grew', null, 'console', at, { what, from: Math.round(from), to })]);

const sinceBaseline: ProblemDetector<Kind> = ({ trails, baselines, now }) =>
  growths.flatMap(([kind, name, times, least]) => {
    const value = figureOf(trails, name);
    // The most recent baseline comes first, because growth within an hour is more significant than within a day.
    const before = baselines.find(({ figures }) => {
      const was = figures[name];
      return value !== null && was !== undefined && value >= was * times && value - was >= least;
    });
    if (value === null || before === undefined) return [];
    return [
      {
        kind,
        tone: 'warn',
        member: null,
        since: before.at,
        value,
        against: before.figures[name]!,
        isCertain: true,
        evidence: grew(name, before.figures[name]!, value, now),
      },
    ];
  });

/** Bulk imports are normal, so growth within this time is only a note. */
const recentMs = 600_000;
const recentMin = 10_000;
const recentShare = 0.1;
/** This many are remarkable in a tree of any size. */
const recentMany = 40_000;

/** Finds growth within the last minutes, at the member with the most znodes. */
const recentGrowth: ProblemDetector<'newZnodes'> = ({ trails, now }) => {
  const most = figureOf(trails, 'znodes');
  const busiest = trails.find(({ readings }) => readings.at(-1)?.znodes === most);
  if (most === null || busiest === undefined) return [];
  const counts = busiest.readings.flatMap(({ at, znodes }) =>
    znodes !== null && now - at <= recentMs ? [{ at, znodes }] : [],
  );
  const least = Math.min(...counts.map(({ znodes }) => znodes));
  // The growth began after the last reading that was close to the minimum.
  const before = counts.findLast(({ znodes }) => znodes - least <= (most - least) * 0.01);
  if (before === undefined || most - least < Math.max(recentMin, Math.min(recentMany, most * recentShare)))
    return [];
  const problem = { kind: 'newZnodes', tone: 'note', member: null, isCertain: true } as const;
  return [
    {
      ...problem,
      since: before.at,
      value: most,
      against: before.znodes,
      evidence: grew('znodes', before.znodes, most, now),
    },
  ];
};

/** Growth over an hour or a day takes precedence over growth within minutes. */
export const growth: ProblemDetector<Kind | 'newZnodes' | 'growingWatches'> = (facts) => {
  const found = sinceBaseline(facts);
  const has = (wanted: Kind) => found.some(({ kind }) => kind === wanted);
  return [
    ...found,
    ...(has('moreZnodes') ? [] : recentGrowth(facts)),
    ...(has('moreWatches') ? [] : growingWatches(facts.trails)),
  ];
};
