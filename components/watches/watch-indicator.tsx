'use client';

import { Eye } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { pagePaths } from '@/lib/queries/paths';
import { useSavedWatches } from '@/lib/queries/saved-watches';
import { useBrowserWatches } from './browser-watches';

const active = onDemand(() => import('./active-watches'));
const carryOver = onDemand(() => import('./carry-over'));

/** The top bar's button for watches. It announces their changes on every page, and loads that code only if there are any. */
export function WatchIndicator({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const list = useSavedWatches(cluster).data;
  const hasWatches = list !== undefined && list.watches.length > 0;
  const hasStored = useBrowserWatches(useStorageOwner(cluster)).length > 0 && list !== undefined;
  const impl = useOnDemand(active, hasWatches);
  const stored = useOnDemand(carryOver, hasStored);
  return (
    <>
      {hasStored && stored !== null && <stored.CarryOver cluster={cluster} />}
      {hasWatches && impl !== null && <impl.ActiveWatches cluster={cluster} list={list} />}
      {hasWatches && impl === null && (
        <Link
          href={pagePaths.watches(cluster)}
          aria-label={t('showAll')}
          className={buttonClass('quiet', 'w-7 !px-0')}
        >
          <Eye aria-hidden size={15} />
        </Link>
      )}
    </>
  );
}
