'use client';

import { useState } from 'react';
import { ComparePage } from '@/components/compare/compare-page';
import { lazyComponent } from '@/components/ui/lazy';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { ValueChange } from '../value-change';

const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);

interface PendingSync {
  readonly cluster: string;
  readonly request: JobRequest;
  readonly again: () => void;
}

export function CompareWithJobs({ cluster }: { readonly cluster: string }) {
  const [pendingSync, setPendingSync] = useState<PendingSync | null>(null);
  const target = useCluster(pendingSync?.cluster);
  const close = (): void => setPendingSync(null);
  return (
    <>
      <ComparePage
        cluster={cluster}
        valueChange={ValueChange}
        onSync={(to, request, again) => setPendingSync({ cluster: to, request, again })}
      />
      {pendingSync !== null && target !== undefined && (
        <JobDialog
          cluster={target}
          request={pendingSync.request}
          valueChange={ValueChange}
          onClose={close}
          onDone={() => {
            close();
            pendingSync.again();
          }}
        />
      )}
    </>
  );
}
