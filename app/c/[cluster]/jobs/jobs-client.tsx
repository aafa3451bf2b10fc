'use client';

import dynamic from 'next/dynamic';
import { parseAsString, useQueryState } from 'nuqs';
import { useState } from 'react';
import { JobsPage } from '@/components/jobs/jobs-page';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { ValueChange } from '../value-change';

const JobDialog = dynamic(() => import('@/components/jobs/job-dialog').then((module) => module.JobDialog), {
  ssr: false,
});
const OpenedJob = dynamic(() => import('@/components/jobs/opened-job').then((module) => module.OpenedJob), {
  ssr: false,
});

export function JobsWithDialogs({ cluster }: { readonly cluster: string }) {
  const view = useCluster(cluster);
  const [opened, setOpened] = useQueryState('opened', parseAsString.withOptions({ history: 'push' }));
  const [undo, setUndo] = useState<JobRequest | null>(null);
  const planUndo = (job: string): void => {
    void setOpened(null);
    setUndo({ kind: 'restore', job });
  };
  const closeUndo = (): void => setUndo(null);
  return (
    <>
      <JobsPage cluster={cluster} onOpen={(id) => void setOpened(id)} />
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
      {undo !== null && view !== undefined && (
        <JobDialog
          cluster={view}
          request={undo}
          valueChange={ValueChange}
          onClose={closeUndo}
          onDone={closeUndo}
        />
      )}
    </>
  );
}
