'use client';

import { Clapperboard } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { setGuidePosition, useGuidePosition } from '@/lib/queries/guide-position';

/** Opens the guided scenes (components/guide). It appears with the sample; otherwise only the palette offers them. */
export function GuideButton({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('overview.guide');
  const isOpen = useGuidePosition(cluster) !== null;
  return (
    <Button icon={Clapperboard} disabled={isOpen} onClick={() => setGuidePosition(cluster, '')}>
      {t('open')}
    </Button>
  );
}
