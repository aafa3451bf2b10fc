'use client';

import { Clapperboard } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useRegisterActions } from '@/components/ui/actions';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { useCluster } from '@/lib/queries/clusters';
import { setGuidePosition, useGuidePosition } from '@/lib/queries/guide-position';

const panels = onDemand(() => import('./guide-panel'));

/** Offers the guided scenes. They exist only for the ensemble that Zoodeck itself started. */
export function Guide({ cluster }: { readonly cluster: string }) {
  const view = useCluster(cluster);
  const isOffered = view !== undefined && view.bundled && view.refusesChanges === null;
  return isOffered && <OfferedGuide cluster={cluster} />;
}

function OfferedGuide({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('overview.guide');
  const position = useGuidePosition(cluster);
  const panel = useOnDemand(panels, position !== null);
  useRegisterActions({
    subject: '',
    actions: [
      {
        id: 'guide',
        label: t('title'),
        icon: Clapperboard,
        run: () => setGuidePosition(cluster, position ?? ''),
      },
    ],
  });
  return panel !== null && position !== null && <panel.GuidePanel cluster={cluster} place={position} />;
}
