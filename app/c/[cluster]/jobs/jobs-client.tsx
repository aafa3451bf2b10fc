'use client';

import { parseAsFloat, parseAsString, useQueryState, useQueryStates } from 'nuqs';
import { useState } from 'react';
import { JobsPage } from '@/components/jobs/jobs-page';
import { ChangesTabs } from '@/components/layout/page-tabs';
import { lazyComponent } from '@/components/ui/lazy';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { ValueChange } from '../value-change';

const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);
const CleanupDialog = lazyComponent(() =>
  import('@/components/jobs/cleanup-dialog').then((module) => module.CleanupDialog),
);
const OpenedJob = lazyComponent(() =>
  import('@/components/jobs/opened-job').then((module) => module.OpenedJob),
);

export function JobsWithDialogs({ cluster }: { readonly cluster: string }) {
  const view = useCluster(cluster);
  const [opened, setOpened] = useQueryState('opened', parseAsString.withOptions({ history: 'push' }));
  const [{ cleanup, days }, setCleanup] = useQueryStates({ cleanup: parseAsString, days: parseAsFloat });
  const [request, setRequest] = useState<JobRequest | null>(null);
  const planUndo = (job: string): void => {
    void setOpened(null);
    setRequest({ kind: 'restore', job });
  };
  const closeRequest = (): void => setRequest(null);
  return (
    <>
      <JobsPage
        cluster={cluster}
        tabs={<ChangesTabs cluster={cluster} page="jobs" />}
        onOpen={(id) => void setOpened(id)}
      />
      {opened !== null && view !== undefined && (
        <OpenedJob
          key={opened}
          cluster={view}
          id={opened}
          valueChange={ValueChange}
          onClose={() => void setOpened(null)}
          onUndo={view.refusesChanges === null ? planUndo : null}
        />
      )}
      {cleanup !== null && (
        <CleanupDialog
          path={cleanup}
          days={days ?? undefined}
          onClose={() => void setCleanup(null)}
          onPlan={(planned) => {
            void setCleanup(null);
            setRequest(planned);
          }}
        />
      )}
      {request !== null && view !== undefined && (
        <JobDialog
          cluster={view}
          request={request}
          valueChange={ValueChange}
          onClose={closeRequest}
          onBack={
            request.kind === 'deleteChildren'
              ? () => {
                  closeRequest();
                  void setCleanup({ cleanup: request.path, days: request.olderThanDays ?? null });
                }
              : undefined
          }
          onDone={closeRequest}
        />
      )}
    </>
  );
}
