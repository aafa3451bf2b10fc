'use client';

import dynamic from 'next/dynamic';
import { useRouter } from 'next/navigation';
import { parseAsInteger, useQueryState } from 'nuqs';
import { useCallback, useState } from 'react';
import { PlanContext } from '@/components/ui/plan-offer';
import { WatchesPage } from '@/components/watches/watches-page';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { ValueChange } from '../value-change';

const ChangeDialog = dynamic(
  () => import('@/components/changes/change-dialog').then((module) => module.ChangeDialog),
  { ssr: false },
);
const JobDialog = dynamic(() => import('@/components/jobs/job-dialog').then((module) => module.JobDialog), {
  ssr: false,
});

/** The Watches page, with the dialogs that show a change and plan its undo. */
export function WatchesWithDialogs({ cluster }: { readonly cluster: string }) {
  const info = useCluster(cluster);
  const router = useRouter();
  const [change, setChange] = useQueryState('change', parseAsInteger);
  const [planned, setPlanned] = useState<JobRequest | null>(null);
  const open = useCallback((id: number | null): void => void setChange(id), [setChange]);
  const close = (): void => setPlanned(null);
  return (
    <PlanContext value={setPlanned}>
      <WatchesPage cluster={cluster} onOpen={open} />
      {change !== null && (
        <ChangeDialog
          key={change}
          cluster={cluster}
          id={change}
          valueChange={ValueChange}
          onClose={() => open(null)}
          onGo={(path) => router.push(pagePaths.tree(cluster, path))}
          onOpen={open}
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
