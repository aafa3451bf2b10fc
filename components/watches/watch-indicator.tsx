'use client';

import { Eye } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { pagePaths } from '@/lib/queries/paths';
import { useWatchList } from './use-watch-list';

const active = onDemand(() => import('./active-watches'));

/** The top bar's button for watches. It runs them on every page, and loads that code only if there are any. */
export function WatchIndicator({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const hasWatches = useWatchList(cluster).watches.length > 0;
  const impl = useOnDemand(active, hasWatches);
  if (!hasWatches) return null;
  if (impl !== null) return <impl.ActiveWatches cluster={cluster} />;
  return (
    <Link
      href={pagePaths.watches(cluster)}
      aria-label={t('showAll')}
      className={buttonClass('quiet', 'w-7 !px-0')}
    >
      <Eye aria-hidden size={15} />
    </Link>
  );
}
