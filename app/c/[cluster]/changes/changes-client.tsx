'use client';

import dynamic from 'next/dynamic';
import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ChangesPage } from '@/components/changes/changes-page';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { PlanContext } from '@/components/ui/plan-offer';
import { Segmented } from '@/components/ui/segmented';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { ValueChange } from '../value-change';

const JobDialog = dynamic(() => import('@/components/jobs/job-dialog').then((module) => module.JobDialog), {
  ssr: false,
});
const JobList = dynamic(() => import('@/components/jobs/job-list').then((module) => module.JobList), {
  ssr: false,
});
const OpenedJob = dynamic(() => import('@/components/jobs/opened-job').then((module) => module.OpenedJob), {
  ssr: false,
});

const views = ['changes', 'jobs'] as const;

/** The Changes page. It lists either single changes, or bulk jobs with their remaining actions. */
export function ChangesWithJobs({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('jobs.list');
  const changes = useTranslations('changes');
  const info = useCluster(cluster);
  const [{ view, opened }, setQuery] = useQueryStates({
    view: parseAsStringLiteral(views).withDefault('changes'),
    opened: parseAsString.withOptions({ history: 'push' }),
  });
  const [planned, setPlanned] = useState<JobRequest | null>(null);
  const close = (): void => setPlanned(null);
  const plan = (request: JobRequest): void => {
    void setQuery({ opened: null });
    setPlanned(request);
  };
  const restore = (job: string): void => plan({ kind: 'restore', job });
  const onRestore = info?.refusesChanges === null ? restore : null;
  const viewSwitch = (
    <Segmented
      label={t('view')}
      value={view}
      onChange={(next) => void setQuery({ view: next, opened: null })}
      options={views.map((value) => ({ value, label: t(value) }))}
    />
  );
  return (
    <PlanContext value={plan}>
      {view === 'changes' ? (
        <ChangesPage cluster={cluster} views={viewSwitch} onRestore={onRestore} valueChange={ValueChange} />
      ) : (
        <Page>
          <PageHeader title={changes('title')} note={t('note')}>
            {viewSwitch}
          </PageHeader>
          <Panel flush>
            <JobList cluster={cluster} onOpen={(id) => void setQuery({ opened: id })} />
          </Panel>
        </Page>
      )}
      {opened !== null && info !== undefined && (
        <OpenedJob
          key={opened}
          cluster={info}
          id={opened}
          valueChange={ValueChange}
          onClose={() => void setQuery({ opened: null })}
          onRestore={onRestore}
        />
      )}
      {planned !== null && info !== undefined && (
        <JobDialog
          key={JSON.stringify(planned)}
          cluster={info}
          request={planned}
          valueChange={ValueChange}
          onClose={close}
          onDone={close}
        />
      )}
    </PlanContext>
  );
}
