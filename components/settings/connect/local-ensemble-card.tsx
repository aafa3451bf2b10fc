'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useIsStaying } from '@/components/ui/address';
import { Button } from '@/components/ui/button';
import { StateIcon } from '@/components/ui/cluster-state';
import { ErrorNote } from '@/components/ui/states';
import type { LocalEnsemble } from '@/lib/api/start';
import { pagePaths } from '@/lib/queries/paths';
import { preloadCluster, useClusterSave } from '@/lib/queries/settings';
import { Addresses, OfferCard } from './offer-card';
import { openingOffer } from './opening-offer';

interface LocalEnsembleCardProps {
  readonly ensemble: LocalEnsemble;
  readonly isPrimary: boolean;
  readonly isOpening: boolean;
  readonly onCheck: () => void;
}

function useFacts({ product, version, roles, znodes }: LocalEnsemble): string {
  const t = useTranslations('connect.local');
  const counts = (['leader', 'follower', 'observer', 'standalone', 'readOnly'] as const).flatMap((role) => {
    const count = roles.filter((one) => one === role).length;
    return count === 0 ? [] : t(`roles.${role}`, { count });
  });
  return [
    ...(version === null ? [] : [`${product ?? 'ZooKeeper'} ${version}`]),
    ...counts,
    ...(znodes === null ? [] : [t('znodes', { count: znodes })]),
  ].join(t('separator'));
}

/** Offers a server that answers on this machine. The click stores it as a cluster, and opens its tree. */
export function LocalEnsembleCard({ ensemble, isPrimary, isOpening, onCheck }: LocalEnsembleCardProps) {
  const t = useTranslations('connect.local');
  const router = useRouter();
  const client = useQueryClient();
  const isStaying = useIsStaying();
  const save = useClusterSave(null);
  const facts = useFacts(ensemble);
  const { connect, isServing, roles } = ensemble;
  const open = async (): Promise<void> => {
    const label = `localhost:${/:(\d+)/.exec(connect)![1]}`;
    openingOffer.set(ensemble);
    // The promise also settles if the first cluster has replaced the frame, and with it this component.
    const added = await save.mutateAsync({ connect, label }).catch(() => null);
    if (added === null) return openingOffer.set(null);
    const isVisible = await preloadCluster(client, added.id);
    if (isStaying()) router.push(isVisible ? pagePaths.tree(added.id) : pagePaths.clusterSettings());
    else openingOffer.set(null);
  };
  const action = isServing ? (
    <Button
      tone={isPrimary ? 'primary' : 'default'}
      autoFocus={isPrimary}
      busy={isOpening}
      onClick={() => void open()}
    >
      {t('open')}
    </Button>
  ) : (
    <Button onClick={onCheck}>{t('check')}</Button>
  );
  return (
    <OfferCard
      mark={<StateIcon state={isServing ? 'healthy' : 'warn'} />}
      title={isServing ? t('title', { count: roles.length }) : t('notServing')}
      detail={
        <>
          <Addresses connect={connect} />
          <span className="block">{isServing ? facts : t('notServingNext')}</span>
        </>
      }
      actions={action}
    >
      {save.error !== null && <ErrorNote error={save.error} />}
    </OfferCard>
  );
}
