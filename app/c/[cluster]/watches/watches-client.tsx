'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { lazyComponent } from '@/components/ui/lazy';
import { PlanContext } from '@/components/ui/plan-offer';
import { useWatchView } from '@/components/watches/use-watch-view';
import { WatchesPage } from '@/components/watches/watches-page';
import type { JobRequest } from '@/lib/api/jobs';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { ValueChange } from '../value-change';

const ChangeDialog = lazyComponent(() =>
  import('@/components/changes/change-dialog').then((module) => module.ChangeDialog),
);
const DifferenceDialog = lazyComponent(() =>
  import('@/components/watches/difference-dialog').then((module) => module.DifferenceDialog),
);
const EveryChange = lazyComponent(() => import('./every-change').then((module) => module.EveryChange));
const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);

/** The Watches page, with the dialogs that show a change and plan its undo. */
export function WatchesWithDialogs({ cluster }: { readonly cluster: string }) {
  const info = useCluster(cluster);
  const router = useRouter();
  const [{ change, first }, setView] = useWatchView();
  const [planned, setPlanned] = useState<JobRequest | null>(null);
  const open = (id: number | null): void => setView({ change: id, first: null });
  const go = (path: string): void => router.push(pagePaths.tree(cluster, path));
  const close = (): void => setPlanned(null);
  return (
    <PlanContext value={setPlanned}>
      <WatchesPage cluster={cluster} everyChange={EveryChange} />
      {change !== null && first !== null && (
        <DifferenceDialog
          cluster={cluster}
          first={first}
          last={change}
          valueChange={ValueChange}
          onClose={() => open(null)}
          onGo={go}
          onEvery={(znode) => setView({ view: 'every', znode, change: null, first: null })}
        />
      )}
      {change !== null && first === null && (
        <ChangeDialog
          key={change}
          cluster={cluster}
          id={change}
          valueChange={ValueChange}
          onClose={() => open(null)}
          onGo={go}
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
