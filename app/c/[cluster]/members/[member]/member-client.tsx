'use client';

import { MemberPage, type MemberPageProps } from '@/components/members/member/member-page';
import { SummaryCharts } from '@/components/metrics/summary-charts';

export function MemberClient(props: Omit<MemberPageProps, 'charts'>) {
  return <MemberPage {...props} charts={SummaryCharts} />;
}
