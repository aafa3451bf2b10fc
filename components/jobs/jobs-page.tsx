'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { PageHeader } from '@/components/ui/panel';
import { JobList, type JobListProps } from './job-list';

/** The Jobs tab of Changes. It has the full width of the other tab, so that the heading does not move. */
export function JobsPage({ tabs, ...list }: JobListProps & { readonly tabs: ReactNode }) {
  const t = useTranslations('changes');
  return (
    <div className="px-3 py-4 sm:px-5">
      <PageHeader title={t('title')} />
      {tabs}
      <JobList {...list} />
    </div>
  );
}
