'use client';

import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { ApiError } from '@/lib/api/errors';
import { useCluster } from '@/lib/queries/clusters';
import { usePermissions } from '@/lib/queries/permissions';
import { needsLiveCluster } from './live-pages';
import { pageAt } from './pages';

export interface PermissionGateProps {
  readonly cluster: string;
  readonly children: ReactNode;
}

/** Renders the page, or one error if the user lacks its permission. Links can lead to pages that the rail hides. */
export function PermissionGate({ cluster, children }: PermissionGateProps) {
  const path = usePathname();
  const may = usePermissions(cluster);
  const t = useTranslations('snapshot');
  const { name, permission } = pageAt(cluster, path) ?? {};
  if (needsLiveCluster(name, useCluster(cluster)))
    return (
      <EmptyState heading="h1" title={t('notLive')}>
        {t('notLiveNext')}
      </EmptyState>
    );
  if (permission === undefined || may.has(permission)) return children;
  return <ErrorState error={new ApiError('FORBIDDEN', '', { right: permission, cluster })} />;
}
