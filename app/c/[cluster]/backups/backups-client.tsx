'use client';

import { useState } from 'react';
import { BackupsPage } from '@/components/backups/backups-page';
import { lazyComponent } from '@/components/ui/lazy';
import { ValueChange } from '../value-change';
import type { JobRequest } from '@/lib/api/jobs';
import type { RestoredFile } from '@/lib/queries/backups';
import { useCluster } from '@/lib/queries/clusters';
import { dropUploadOf } from '@/lib/queries/uploads';

const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);
const RestoreDialog = lazyComponent(() =>
  import('@/components/transfer/restore-dialog').then((module) => module.RestoreDialog),
);

export function BackupsWithJobs({ cluster }: { readonly cluster: string }) {
  const view = useCluster(cluster);
  const [file, setFile] = useState<RestoredFile | null>(null);
  const [request, setRequest] = useState<JobRequest | null>(null);
  const close = (): void => {
    if (request !== null) dropUploadOf(cluster, request);
    setRequest(null);
    setFile(null);
  };
  return (
    <>
      <BackupsPage cluster={cluster} onRestore={view?.refusesChanges === null ? setFile : null} />
      {file !== null && request === null && (
        <RestoreDialog
          key={file.name}
          cluster={cluster}
          file={file}
          onClose={() => setFile(null)}
          onPlan={setRequest}
        />
      )}
      {request !== null && view !== undefined && (
        <JobDialog
          cluster={view}
          request={request}
          backupAt={file?.at}
          valueChange={ValueChange}
          onClose={close}
          onDone={close}
        />
      )}
    </>
  );
}
