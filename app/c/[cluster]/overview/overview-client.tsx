'use client';

import { MemberSummary } from '@/components/members/member-summary';
import { RestartRow } from '@/components/members/restart/restart-row';
import { SummaryCharts } from '@/components/metrics/summary-charts';
import { OverviewPage, type OverviewParts } from '@/components/overview/overview-page';
import { StarterActions } from '@/components/settings/connect/starter-actions';
import { lazyComponent } from '@/components/ui/lazy';
import { Skeleton } from '@/components/ui/panel';
import { useCluster } from '@/lib/queries/clusters';

const RecentChanges = lazyComponent(
  () => import('@/components/changes/recent-changes').then((module) => module.RecentChanges),
  () => <Skeleton className="m-3 h-24" />,
);

const WhatChanged = lazyComponent(() => import('../what-changed').then((module) => module.WhatChanged));

const SnapshotOverview = lazyComponent(() =>
  import('@/components/snapshot/snapshot-overview').then((module) => module.SnapshotOverview),
);

const parts: OverviewParts = {
  Actions: StarterActions,
  Restart: RestartRow,
  Members: MemberSummary,
  WhatChanged,
  Charts: SummaryCharts,
  Changes: RecentChanges,
};

export function OverviewClient({ cluster }: { readonly cluster: string }) {
  const snapshot = useCluster(cluster)?.snapshot;
  if (snapshot?.mode === 'readOnly') return <SnapshotOverview cluster={cluster} snapshot={snapshot} />;
  return <OverviewPage cluster={cluster} parts={parts} />;
}
