'use client';

import { useTranslations } from 'use-intl';
import { PageHeader, Skeleton } from '@/components/ui/panel';
import { ErrorState } from '@/components/ui/states';
import { useManagedClusters } from '@/lib/queries/settings';
import { useLocalEnsembles } from '@/lib/queries/start';
import { SnapshotPanel } from '../clusters/snapshot-panel';
import { ClusterForm } from '../form/cluster-form';
import { ManageOff } from '../form/manage-off';
import { BundledCard } from './bundled-card';
import { LocalEnsembleCard } from './local-ensemble-card';
import { useOpeningOffer } from './opening-offer';

/** Add cluster, which is also the first page of a console without clusters. */
export function ConnectPage() {
  const t = useTranslations('connect');
  const { data, error, refetch } = useManagedClusters();
  const local = useLocalEnsembles();
  const opening = useOpeningOffer();
  const found = opening === null ? (local.data?.ensembles ?? []) : [opening];
  const primary = found.find(({ isServing }) => isServing);
  return (
    <div className="mx-auto w-full max-w-165 px-3 py-4 sm:px-5 sm:py-10">
      <PageHeader title={t('title')} />
      {data === undefined && error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : data === undefined || (!local.isFetched && opening === null) ? (
        // The offers come first, so the form would jump if it did not wait for them.
        <Skeleton className="h-48" />
      ) : (
        <div className="flex flex-col gap-3">
          {found.map((ensemble) => (
            <LocalEnsembleCard
              key={ensemble.connect}
              ensemble={ensemble}
              isPrimary={ensemble === primary}
              isOpening={opening !== null}
              onCheck={() => void local.refetch()}
            />
          ))}
          {/* Hidden and not removed, so that a failure returns to what was typed. */}
          <div className={opening === null ? 'contents' : 'hidden'}>
            {data.block === null ? (
              <ClusterForm
                cluster={null}
                hosts={data.hosts}
                title={t(found.length > 0 ? 'another' : 'own')}
                isPrimary={primary === undefined}
              />
            ) : (
              <ManageOff block={data.block} />
            )}
            <BundledCard />
            {data.clusters.length > 0 && <SnapshotPanel {...data} />}
          </div>
        </div>
      )}
    </div>
  );
}
