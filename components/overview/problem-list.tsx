'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { useMemberNames } from '@/components/ui/member-names';
import { ProblemRow, type Disclosure } from '@/components/ui/problem-row';
import { useProblemText } from '@/components/ui/problem-text';
import type { OverviewResponse } from '@/lib/api/overview';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { verdictOf } from '@/lib/api/verdict';
import { inLanguage } from '@/lib/base/localized-text';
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

/** Lists everything that needs attention, worst first. The problem of the first line does not repeat its sentence. */
export function ProblemList({ cluster, overview, whatChanged }: ProblemListProps) {
  const t = useTranslations('overview');
  const { is, brief } = useProblemText();
  const { inText } = useMemberNames();
  const { locale } = useDisplay();
  const causeLine = useCauseLine();
  const { problems, notes } = overview;
  const leading = verdictOf(overview).line.problem;
  const election = recentElection(overview);
  // Kept here, so that a problem that comes and goes does not close while somebody reads it.
  const [opened, setOpened] = useState<readonly string[]>([]);
  const disclosure = (id: string): Disclosure => ({
    isOpen: opened.includes(id),
    onToggle: () => setOpened(opened.includes(id) ? opened.filter((one) => one !== id) : [...opened, id]),
  });
  // The first line leaves out how a member fails to answer.
  const contactOf = ({ evidence: [first] = [], words }: Problem) =>
    first?.source === 'connection' && words?.['how'] !== 'other'
      ? inText(inLanguage(first.text, locale))
      : undefined;
  const rowOf = (problem: Problem) => {
    const { kind, tone, since } = problem;
    const id = `${kind} ${subjectOf(problem)}`;
    const leads = problem === leading;
    return (
      <ProblemRow
        key={id}
        {...disclosure(id)}
        kind={kind}
        tone={tone}
        title={leads ? t('problems.leading') : is(problem)}
        summary={leads ? contactOf(problem) : causeLine(problem)}
        since={since}
        unchecked={problem.unchecked}
      >
        {leads && is(problem) !== brief(problem) && <p>{is(problem)}</p>}
        <ProblemDetails cluster={cluster} problem={problem} overview={overview} whatChanged={whatChanged} />
      </ProblemRow>
    );
  };
  const rows = [
    leading !== null && rowOf(leading),
    ...problems.filter((one) => one !== leading).map(rowOf),
    election !== null && (
      <ElectionRow key="election" {...disclosure('election')} cluster={cluster} {...election} />
    ),
    ...notes.filter((one) => one !== leading).map(rowOf),
  ].filter((row) => row !== false);
  if (rows.length === 0) return null;
  return (
    <ul aria-label={t('problems.label')} className="divide-y divide-line border-t border-line">
      {rows}
    </ul>
  );
}
