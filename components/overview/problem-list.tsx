'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { SilenceControl } from '@/components/silences/silence-controls';
import { useFirstRows } from '@/components/ui/first-rows';
import { lazyComponent } from '@/components/ui/lazy';
import { ProblemRow, type Disclosure } from '@/components/ui/problem-row';
import { useProblemText } from '@/components/ui/problem-text';
import type { OverviewResponse } from '@/lib/api/overview';
import { problemKey, startOf } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { useCauseLine } from './cause-line';
import type { ProblemDetailsProps } from './problem-details';
import { ElectionRow, recentElection } from './election-row';

const ProblemDetails = lazyComponent(() =>
  import('./problem-details').then((module) => module.ProblemDetails),
);

export interface ProblemListProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
  readonly whatChanged: ProblemDetailsProps['whatChanged'];
}

/** With these, the charts and the members are still in view on a laptop. */
const rowsShown = 3;

/** Lists the most urgent problems and notes, and counts the rest. */
export function ProblemList({ cluster, overview, whatChanged }: ProblemListProps) {
  const t = useTranslations('overview');
  const { parts } = useProblemText();
  const causeLine = useCauseLine();
  const { problems, notes, silences } = overview;
  const election = recentElection(overview);
  const [shown, more] = useFirstRows(
    [...problems, ...(election === null ? [] : [election]), ...notes],
    rowsShown,
  );
  // Kept here, so that a problem that comes and goes does not close while somebody reads it.
  const [opened, setOpened] = useState<readonly string[]>([]);
  const disclosure = (id: string): Disclosure => ({
    isOpen: opened.includes(id),
    onToggle: () => setOpened(opened.includes(id) ? opened.filter((one) => one !== id) : [...opened, id]),
  });
  const rowOf = (problem: Problem) => {
    const { kind, tone, unchecked } = problem;
    const id = problemKey(problem);
    const maySilence = silences !== null && tone !== 'note';
    return (
      <ProblemRow
        key={id}
        {...disclosure(id)}
        {...parts(problem)}
        kind={kind}
        tone={tone}
        summary={causeLine(problem)}
        since={startOf(problem)}
        isOver={kind === 'recentOutage'}
        unchecked={unchecked}
        action={maySilence && <SilenceControl cluster={cluster} problem={problem} silences={silences} />}
      >
        <ProblemDetails cluster={cluster} problem={problem} overview={overview} whatChanged={whatChanged} />
      </ProblemRow>
    );
  };
  if (shown.length === 0) return null;
  return (
    <>
      <ul aria-label={t('problems.label')} className="divide-y divide-line border-t border-line">
        {shown.map((row) =>
          'kind' in row ? (
            rowOf(row)
          ) : (
            <ElectionRow key="election" {...disclosure('election')} cluster={cluster} {...row} />
          ),
        )}
      </ul>
      {more}
    </>
  );
}
