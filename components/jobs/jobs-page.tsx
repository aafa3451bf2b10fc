'use client';

import { useTranslations } from 'use-intl';
import { Page, PageHeader } from '@/components/ui/panel';
import { RefreshControl } from '@/components/ui/refresh-control';
import { useJobs } from '@/lib/queries/jobs';
import { JobList, type JobListProps } from './job-list';

export function JobsPage(props: JobListProps) {
  const t = useTranslations('jobs.list');
  const { dataUpdatedAt, isFetching, refetch } = useJobs(props.cluster);
  return (
    <Page>
      <PageHeader title={t('jobs')}>
        <RefreshControl at={dataUpdatedAt} busy={isFetching} onRefresh={() => void refetch()} />
      </PageHeader>
      <JobList {...props} />
    </Page>
  );
}
