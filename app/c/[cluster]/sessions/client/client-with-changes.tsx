'use client';

import { useReturnAddress } from '@/components/layout/page-memory';
import { ClientPage } from '@/components/sessions/client/client-page';
import { lazyComponent } from '@/components/ui/lazy';
import { Skeleton } from '@/components/ui/panel';

const RecentChanges = lazyComponent(
  () => import('@/components/changes/recent-changes').then((module) => module.RecentChanges),
  () => <Skeleton className="m-3 h-72" />,
);

export function ClientWithChanges({ cluster }: { readonly cluster: string }) {
  const backHref = useReturnAddress(cluster, { page: 'sessions', isEntry: true });
  return (
    <ClientPage
      cluster={cluster}
      backHref={backHref}
      changes={(client) => <RecentChanges cluster={cluster} limit={10} {...client} />}
    />
  );
}
