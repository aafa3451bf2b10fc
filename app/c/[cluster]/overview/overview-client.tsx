'use client';

import { BlindSpots } from '@/components/members/blind-spots';
import { MemberSummary } from '@/components/members/member-summary';
import { EnsemblePicture } from '@/components/members/picture/ensemble-picture';
import { RestartRow } from '@/components/members/restart/restart-row';
import { SummaryCharts } from '@/components/metrics/summary-charts';
import { OverviewPage, type OverviewParts } from '@/components/overview/overview-page';

const parts: OverviewParts = {
  Restart: RestartRow,
  Picture: EnsemblePicture,
  Members: MemberSummary,
  BlindSpots,
  Charts: SummaryCharts,
};

export function OverviewClient({ cluster }: { readonly cluster: string }) {
  return <OverviewPage cluster={cluster} parts={parts} />;
}
