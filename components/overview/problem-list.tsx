'use client';

import dynamic from 'next/dynamic';
import type { ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useProblemText } from '@/components/ui/problem-text';
import { Time } from '@/components/ui/time';
import type { BackupProblem } from '@/lib/api/backups';
import { lastingBlindGroups, type BlindGroup } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import { DifferenceList } from './difference-list';
import { ElectionRow, recentElection } from './election-row';
import { ProblemRow } from './problem-row';

const ProblemDetails = dynamic(() => import('./problem-details').then((module) => module.ProblemDetails), {
  ssr: false,
});

export interface ProblemListProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
  readonly blindSpots: ComponentType<{ readonly groups: readonly BlindGroup[] }>;
}

/** Lists everything that needs attention, worst first. Hidden if there is nothing. */
export function ProblemList({ cluster, overview, blindSpots: BlindSpots }: ProblemListProps) {
  const t = useTranslations('overview');
  const { is } = useProblemText();
  const { problems, notes, setBack, backups, differences } = overview;
  const election = recentElection(overview);
  const blind = lastingBlindGroups(overview);
  const rowOf = (problem: Problem) => (
    <ProblemRow
      key={`${problem.kind} ${subjectOf(problem)}`}
      kind={problem.kind}
      tone={problem.tone}
      title={is(problem)}
      since={problem.since}
    >
      <ProblemDetails cluster={cluster} problem={problem} overview={overview} />
    </ProblemRow>
  );
  // One keyed list, so that an open row stays open when its tone changes.
  const rows = [
    ...problems.map(rowOf),
    setBack !== null && (
      <ProblemRow key="setBack" tone="warn" title={t('setBack.title')} since={setBack.at}>
        <p className="text-ink-2">{t('setBack.next', { from: setBack.from, to: setBack.to })}</p>
      </ProblemRow>
    ),
    ...backups.map((backup) => (
      <BackupRow key={`backup ${backup.schedule}`} cluster={cluster} backup={backup} />
    )),
    election !== null && (
      <ElectionRow key={`election ${election.term.from}`} cluster={cluster} {...election} />
    ),
    ...notes.map(rowOf),
    differences.length > 0 && (
      <ProblemRow
        key="differences"
        tone="note"
        title={t('problems.differences', { count: differences.length })}
      >
        <DifferenceList differences={differences} />
      </ProblemRow>
    ),
    blind.length > 0 && (
      <ProblemRow key="blind" tone="note" title={t('problems.blind')}>
        <BlindSpots groups={blind} />
      </ProblemRow>
    ),
  ].filter((row) => row !== false);
  if (rows.length === 0) return null;
  return (
    <ul aria-label={t('problems.label')} className="divide-y divide-line border-t border-line">
      {rows}
    </ul>
  );
}

function BackupRow({ cluster, backup }: { readonly cluster: string; readonly backup: BackupProblem }) {
  const t = useTranslations('backups.problems');
  const { name, kind, message, lastGoodAt } = backup;
  return (
    <ProblemRow tone="warn" title={t(kind, { name })}>
      {message !== null && <p>{message}</p>}
      <p className="text-ink-2">
        {t(`${kind}Next`)}{' '}
        {lastGoodAt === null ? (
          t('noGood')
        ) : (
          <>
            {t('lastGood')} <Time at={lastGoodAt} />
          </>
        )}
      </p>
      <Link href={pagePaths.backups(cluster)} className={buttonClass()}>
        {t('open')}
      </Link>
    </ProblemRow>
  );
}
