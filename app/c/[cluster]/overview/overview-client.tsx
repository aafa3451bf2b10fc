'use client';

import dynamic from 'next/dynamic';
import { BlindSpots } from '@/components/members/blind-spots';
import { MemberSummary } from '@/components/members/member-summary';
import { EnsemblePicture } from '@/components/members/picture/ensemble-picture';
import { RestartRow } from '@/components/members/restart/restart-row';
import { SummaryCharts } from '@/components/metrics/summary-charts';
import { OverviewPage, type OverviewParts } from '@/components/overview/overview-page';
import { StarterActions } from '@/components/settings/connect/starter-actions';
import { Skeleton } from '@/components/ui/panel';
import { useCluster } from '@/lib/queries/clusters';

const RecentChanges = dynamic(
  () => import('@/components/changes/recent-changes').then((module) => module.RecentChanges),
  { ssr: false, loading: () => <Skeleton className="m-3 h-24" /> },
);

const WhatChanged = dynamic(() => import('../what-changed').then((module) => module.WhatChanged), {
  ssr: false,
});

const SnapshotOverview = dynamic(
  () => import('@/components/snapshot/snapshot-overview').then((module) => module.SnapshotOverview),
  { ssr: false },
);

const parts: OverviewParts = {
  Actions: StarterActions,
  Restart: RestartRow,
  Picture: EnsemblePicture,
  Members: MemberSummary,
  BlindSpots,
  WhatChanged,
  Charts: SummaryCharts,
  Changes: RecentChanges,
};

export function OverviewClient({ cluster }: { readonly cluster: string }) {
  const snapshot = useCluster(cluster)?.snapshot;
  if (snapshot?.mode === 'readOnly') return <SnapshotOverview cluster={cluster} snapshot={snapshot} />;
  return <OverviewPage cluster={cluster} parts={parts} />;
}
