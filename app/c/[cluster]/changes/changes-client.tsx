'use client';

import { useState } from 'react';
import { ChangesPage } from '@/components/changes/changes-page';
import { ChangesTabs } from '@/components/layout/page-tabs';
import { lazyComponent } from '@/components/ui/lazy';
import { PlanContext } from '@/components/ui/plan-offer';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { ValueChange } from '../value-change';

const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);

/** The Changes page, with the dialog that plans an undo of several changes. */
export function ChangesWithPlans({ cluster }: { readonly cluster: string }) {
  const info = useCluster(cluster);
  const [planned, setPlanned] = useState<JobRequest | null>(null);
  const close = (): void => setPlanned(null);
  return (
    <PlanContext value={setPlanned}>
      <ChangesPage
        cluster={cluster}
        tabs={<ChangesTabs cluster={cluster} page="changes" />}
        valueChange={ValueChange}
      />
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
