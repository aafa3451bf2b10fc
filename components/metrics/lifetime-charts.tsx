'use client';

import { useTranslations } from 'use-intl';
import { lazyComponent } from '@/components/ui/lazy';
import { Skeleton } from '@/components/ui/panel';
import { Fold } from './fold';

export interface LifetimeChartsProps {
  readonly cluster: string;
  readonly member: string;
}

const LifetimeGrid = lazyComponent(
  () => import('./lifetime-grid').then((module) => module.LifetimeGrid),
  () => <Skeleton className="h-56" />,
);

/** One member's latency since its start or reset. Collapsed at first, because it says little about an incident. */
export function LifetimeCharts(props: LifetimeChartsProps) {
  const t = useTranslations('metrics.sinceReset');
  return (
    <Fold title={t('title')}>
      <LifetimeGrid {...props} />
    </Fold>
  );
}
