'use client';

import dynamic from 'next/dynamic';
import { useTranslations } from 'use-intl';
import { Skeleton } from '@/components/ui/panel';
import { Fold } from './fold';

export interface LifetimeChartsProps {
  readonly cluster: string;
  readonly member: string;
}

const LifetimeGrid = dynamic(() => import('./lifetime-grid').then((module) => module.LifetimeGrid), {
  ssr: false,
  loading: () => <Skeleton className="h-56" />,
});

/** One member's latency since its start or reset. Collapsed at first, because it says little about an incident. */
export function LifetimeCharts(props: LifetimeChartsProps) {
  const t = useTranslations('metrics.sinceReset');
  return (
    <Fold title={t('title')}>
      <LifetimeGrid {...props} />
    </Fold>
  );
}
