'use client';

import { MemberPage, type MemberPageProps } from '@/components/members/member/member-page';
import { LifetimeCharts } from '@/components/metrics/lifetime-charts';
import { SummaryCharts } from '@/components/metrics/summary-charts';

export function MemberClient(props: Omit<MemberPageProps, 'charts' | 'lifetime'>) {
  return <MemberPage {...props} charts={SummaryCharts} lifetime={LifetimeCharts} />;
}
