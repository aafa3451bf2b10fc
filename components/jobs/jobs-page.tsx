'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { PageHeader } from '@/components/ui/panel';
import { RefreshControl } from '@/components/ui/refresh-control';
import { useJobs } from '@/lib/queries/jobs';
import { JobList, type JobListProps } from './job-list';

/** The Jobs tab of Changes. It has the full width of the other tab, so that the heading does not move. */
export function JobsPage({ tabs, ...list }: JobListProps & { readonly tabs: ReactNode }) {
  const t = useTranslations('changes');
  const { dataUpdatedAt, isFetching, refetch } = useJobs(list.cluster);
  return (
    <div className="px-3 py-4 sm:px-5">
      <PageHeader title={t('title')}>
        <RefreshControl at={dataUpdatedAt} busy={isFetching} onRefresh={() => void refetch()} />
      </PageHeader>
      {tabs}
      <JobList {...list} />
    </div>
  );
}
