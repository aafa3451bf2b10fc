'use client';

import { Lock, Server } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState } from '@/components/ui/states';
import { pagePaths } from '@/lib/queries/paths';
import { useManagedClusters } from '@/lib/queries/settings';
import { SettingsPage } from '../settings-page';
import { ClusterForm } from './cluster-form';
import { ManageOff } from './manage-off';

export function EditClusterPage({ id }: { readonly id: string }) {
  const t = useTranslations('settings.form');
  const query = useManagedClusters();
  const cluster = query.data?.clusters.find((one) => one.id === id && one.inactive !== 'overridden');
  const back = (
    <Link href={pagePaths.clusterSettings()} className={buttonClass()}>
      {t('back')}
    </Link>
  );
  return (
    <SettingsPage
      title={cluster === undefined ? t('edit.title') : t('edit.named', { name: cluster.label })}
      query={query}
    >
      {({ block, hosts }) =>
        // The form takes its values once, so they must not come from the cache.
        !query.isFetchedAfterMount ? (
          <Skeleton className="h-48" />
        ) : cluster === undefined ? (
          <EmptyState icon={Server} title={t('unknown')} actions={back} />
        ) : cluster.source !== 'form' ? (
          <EmptyState icon={Lock} title={t('readOnly')} actions={back}>
            {t(`readOnlyNext.${cluster.source}`)}
          </EmptyState>
        ) : block === null ? (
          <ClusterForm cluster={cluster} hosts={hosts} />
        ) : (
          <ManageOff block={block} />
        )
      }
    </SettingsPage>
  );
}
