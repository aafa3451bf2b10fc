'use client';

import { FlaskConical } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useRegisterActions } from '@/components/ui/actions';
import { Button } from '@/components/ui/button';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import type { OverviewResponse } from '@/lib/api/overview';
import { useCluster } from '@/lib/queries/clusters';
import { useStartSampleClients } from '@/lib/queries/sample-clients';
import { sampleTreePath } from '@/lib/queries/paths';
import { Banner } from './banner';
import { GuideButton } from './guide-button';
import { SampleSkeleton } from './overview-skeleton';

const panels = onDemand(() => import('./sample/sample-panel'));

export interface SampleOfferProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
}

/**
 * Offers the sample on an empty bundled ensemble. If the ensemble has data, only the command palette offers it. While
 * the sample is loaded, the same place shows its activity and a button to remove it.
 */
export function SampleOffer({ cluster, overview }: SampleOfferProps) {
  const view = useCluster(cluster);
  // The overview lags by a few seconds, so the user's last action overrides it until both agree.
  const [done, setDone] = useState<boolean | null>(null);
  if (done !== null && overview.sampleLoaded === done) setDone(null);
  const isOffered = view !== undefined && view.refusesChanges === null;
  const isLoaded = isOffered && (done ?? overview.sampleLoaded === true);
  const panel = useOnDemand(panels, isLoaded);
  const isAbsent = isOffered && !isLoaded && view.bundled && overview.sampleLoaded !== null;
  const isEmpty = overview.emptyTree === true || done === false;
  if (isAbsent) return <SampleAbsent cluster={cluster} isEmpty={isEmpty} onLoaded={() => setDone(true)} />;
  if (!isLoaded) return null;
  if (panel === null) return <SampleSkeleton hasClients={view.bundled} />;
  return <panel.SamplePanel cluster={cluster} bundled={view.bundled} onRemoved={() => setDone(false)} />;
}

interface SampleAbsentProps {
  readonly cluster: string;
  readonly isEmpty: boolean;
  readonly onLoaded: () => void;
}

function SampleAbsent({ cluster, isEmpty, onLoaded }: SampleAbsentProps) {
  const t = useTranslations('overview.sample');
  const start = useStartSampleClients(cluster);
  const run = () => start.mutate(undefined, { onSuccess: onLoaded });
  useRegisterActions({
    subject: '',
    actions: [{ id: 'sample', label: t('start'), icon: FlaskConical, run, disabled: start.isPending }],
  });
  if (!isEmpty && start.isIdle) return null;
  return (
    <Banner
      icon={FlaskConical}
      title={t('title')}
      text={t('text', { path: sampleTreePath })}
      error={start.error}
    >
      <Button tone="primary" busy={start.isPending} onClick={run}>
        {t('start')}
      </Button>
      <GuideButton cluster={cluster} />
    </Banner>
  );
}
