'use client';

import { LoaderCircle } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useRestartTitle } from './use-restart-title';

/** Links to the running rolling restart from the top bar. Hidden if there is none. */
export function RestartIndicator({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('members.restart');
  const titleOf = useRestartTitle();
  const restart = useCluster(cluster)?.restart ?? null;
  if (restart === null) return null;
  return (
    <Link
      href={pagePaths.members(cluster)}
      title={titleOf(restart)}
      aria-label={titleOf(restart)}
      className={buttonClass('quiet', '!bg-accent-soft !px-2 !text-accent-text')}
    >
      <LoaderCircle aria-hidden size={14} className="animate-spin" />
      <span className="max-lg:hidden">{t('title')}</span>
      <span className="tnum max-sm:hidden">
        {restart.done.length + 1}/{restart.steps}
      </span>
    </Link>
  );
}
