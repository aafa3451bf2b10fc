'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { invalidate } from '@/lib/queries/api';
import { clusterListRoutes, setBundledLabels } from '@/lib/queries/bundled-label';

/** Gives the bundled cluster its name in the page's language, also after the user has switched it. */
export function BundledLabels(): null {
  const t = useTranslations('apiTexts');
  const client = useQueryClient();
  const ensemble = t('bundledEnsemble');
  const server = t('bundledServer');
  useEffect(() => {
    if (setBundledLabels({ ensemble, server })) void invalidate(client, clusterListRoutes);
  }, [client, ensemble, server]);
  return null;
}
