'use client';

import type { ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { PartialNote } from '@/components/lenses/partial-note';
import { lazyComponent } from '@/components/ui/lazy';
import { Link } from '@/components/ui/link';
import { Page, Panel } from '@/components/ui/panel';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import type { OverviewResponse } from '@/lib/api/overview';
import { useOverview } from '@/lib/queries/overview';
import { pagePaths } from '@/lib/queries/paths';
import { AvailabilityStrip } from './availability-strip';
import { OverviewSkeleton } from './overview-skeleton';
import { ProblemList, type ProblemListProps } from './problem-list';
import { RecoveryPanel } from './recovery-panel';
import { SampleOffer } from './sample-offer';
import { UnseenLine } from './unseen-line';
import { VerdictLine } from './verdict-line';

const SystemsCard = lazyComponent(() =>
  import('@/components/lenses/systems-card').then((module) => module.SystemsCard),
);

const changesShown = 4;

type EnsemblePart = ComponentType<{ readonly cluster: string; readonly overview: OverviewResponse }>;

/** The parts that belong to other pages. */
export interface OverviewParts {
  readonly Actions: ComponentType<{ readonly cluster: string; readonly isCalm: boolean }>;
  readonly Restart: EnsemblePart;
  readonly Members: EnsemblePart;
  readonly WhatChanged: ProblemListProps['whatChanged'];
  readonly Charts: ComponentType<{ readonly cluster: string; readonly states: OverviewResponse['members'] }>;
  readonly Changes: ComponentType<{ readonly cluster: string; readonly limit: number }>;
}

interface OverviewPageProps {
  readonly cluster: string;
  readonly parts: OverviewParts;
}

export function OverviewPage({ cluster, parts }: OverviewPageProps) {
  const t = useTranslations('overview');
  const { data, error, refetch } = useOverview(cluster);
  return (
    <Page>
      <h1 className="sr-only">{t('title')}</h1>
      {data === undefined ? (
        error === null ? (
          <OverviewSkeleton />
        ) : (
          <ErrorState error={error} onRetry={() => void refetch()} />
        )
      ) : (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          <OverviewBody cluster={cluster} overview={data} parts={parts} />
        </div>
      )}
    </Page>
  );
}

function OverviewBody({
  cluster,
  overview,
  parts,
}: OverviewPageProps & { readonly overview: OverviewResponse }) {
  const t = useTranslations('overview.changes');
  const { Restart, Members, Charts, Changes } = parts;
  return (
    <>
      <div className="overflow-clip rounded-base border border-line bg-surface">
        <VerdictLine cluster={cluster} overview={overview}>
          {(isCalm) => <parts.Actions cluster={cluster} isCalm={isCalm} />}
        </VerdictLine>
        {overview.availability && (
          <AvailabilityStrip cluster={cluster} availability={overview.availability} />
        )}
        <Restart cluster={cluster} overview={overview} />
        <ProblemList cluster={cluster} overview={overview} whatChanged={parts.WhatChanged} />
        <UnseenLine overview={overview} />
      </div>
      <PartialNote cluster={cluster} subject="problems" />
      <RecoveryPanel overview={overview} />
      <Charts cluster={cluster} states={overview.members} />
      <Members cluster={cluster} overview={overview} />
      <SampleOffer cluster={cluster} overview={overview} />
      <div className="flex flex-col gap-3 xl:flex-row xl:items-start xl:*:flex-2">
        <Panel
          flush
          title={t('title')}
          className="xl:!flex-3"
          actions={
            <Link href={pagePaths.changes(cluster)} className="link text-xs">
              {t('all')}
            </Link>
          }
        >
          <Changes cluster={cluster} limit={changesShown} />
        </Panel>
        <SystemsCard cluster={cluster} />
      </div>
    </>
  );
}
