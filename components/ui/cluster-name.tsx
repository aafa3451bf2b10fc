'use client';

import { useTranslations } from 'use-intl';
import type { ClusterInfo } from '@/lib/api/clusters';
import { ColorBar } from './cluster-state';

export interface ClusterNameProps {
  readonly cluster: Pick<ClusterInfo, 'label' | 'color' | 'production' | 'refusesChanges'>;
}

/** Shows a cluster's colour and name, and whether it is production or read-only. */
export function ClusterName({ cluster }: ClusterNameProps) {
  const t = useTranslations('frame.cluster');
  return (
    <span className="inline-flex items-center gap-2 font-sans">
      <ColorBar color={cluster.color} />
      {cluster.label}
      {cluster.production && (
        <span className="text-xs font-semibold text-danger-text">{t('production')}</span>
      )}
      {cluster.refusesChanges && (
        <span className="text-xs font-semibold text-warn-text">{t(cluster.refusesChanges)}</span>
      )}
    </span>
  );
}
