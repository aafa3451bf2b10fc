'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { lazyComponent } from '@/components/ui/lazy';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import type { ConsoleResponse } from '@/lib/api/console';
import { useConsoleReport } from '@/lib/queries/console';
import { ConsoleLimitsPanel } from './limits-panel';
import { ClusterCosts } from './cluster-costs';
import { ProcessPanel } from './process-panel';
import { PurposeTable } from './purpose-table';
import { FailingTasks, TasksPanel } from './tasks-panel';

const ConsoleProblems = lazyComponent(() =>
  import('./console-problems').then((module) => module.ConsoleProblems),
);

export function ConsolePage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('console');
  const { data, error, refetch } = useConsoleReport(cluster);
  return (
    <Page>
      <PageHeader title={t('title')} note={data && <Version report={data} />} />
      {data !== undefined ? (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          <Report report={data} />
        </div>
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <Panel title={t('clusters')}>
          <Skeleton className="h-40 w-full" />
        </Panel>
      )}
    </Page>
  );
}

function Version({ report: { version, commit, node } }: { readonly report: ConsoleResponse }) {
  const t = useTranslations('console');
  const text =
    commit === null
      ? t('commitUnknown')
      : t(commit.isModified ? 'commitModified' : 'commit', { id: commit.id.slice(0, 12) });
  return t('version', { version, commit: text, node });
}

function Report({ report }: { readonly report: ConsoleResponse }) {
  const { problems = [] } = report;
  return (
    <>
      {problems.length > 0 && <ConsoleProblems problems={problems} />}
      <FailingTasks tasks={report.tasks} />
      <ClusterCosts report={report} />
      <div className={cx('grid items-start gap-3', report.clusters.length <= 2 && 'lg:grid-cols-2')}>
        <PurposeTable report={report} />
        <div className="flex min-w-0 flex-col gap-3">
          <ProcessPanel report={report} />
          <TasksPanel tasks={report.tasks} />
          <ConsoleLimitsPanel report={report} />
        </div>
      </div>
    </>
  );
}
