'use client';

import { ListTodo } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { ChangeRows } from '@/components/ui/change-row';
import { Link } from '@/components/ui/link';
import { Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { JobState } from '@/lib/api/jobs';
import { useJobs } from '@/lib/queries/jobs';
import { pagePaths } from '@/lib/queries/paths';
import { JobRow } from './job-row';

const groups = ['waiting', 'active', 'recent'] as const;

function groupOf(state: JobState): (typeof groups)[number] {
  if (state === 'waiting') return 'waiting';
  return state === 'running' || state === 'interrupted' ? 'active' : 'recent';
}

export interface JobListProps {
  readonly cluster: string;
  readonly onOpen: (id: string) => void;
}

/** Lists a cluster's jobs. Those that need somebody come first. */
export function JobList({ cluster, onOpen }: JobListProps) {
  const t = useTranslations('jobs.list');
  const { data, error, refetch } = useJobs(cluster);
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-48" />
    ) : (
      <ErrorState error={error} onRetry={() => void refetch()} />
    );
  if (data.jobs.length === 0) {
    const openTree = (
      <Link href={pagePaths.tree(cluster)} className={buttonClass()}>
        {t('openTree')}
      </Link>
    );
    return (
      <Panel>
        <EmptyState icon={ListTodo} title={t('empty')} actions={openTree}>
          {t('emptyNext')}
        </EmptyState>
      </Panel>
    );
  }
  return (
    <div className="flex flex-col gap-3">
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      {groups.map((group) => {
        const jobs = data.jobs.filter(({ state }) => groupOf(state) === group);
        const title = t(`groups.${group}`);
        return (
          jobs.length > 0 && (
            <Panel key={group} flush title={title} note={jobs.length}>
              <ChangeRows label={title} items={jobs} itemKey={({ id }) => id}>
                {(view) => <JobRow view={view} onOpen={() => onOpen(view.id)} />}
              </ChangeRows>
            </Panel>
          )
        );
      })}
    </div>
  );
}
