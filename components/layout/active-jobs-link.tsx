'use client';

import { Hourglass, LoaderCircle, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import type { ClusterView } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

/** Links to the jobs that are running, waiting, or were interrupted by a console shutdown. Hidden if there are none. */
export function ActiveJobsLink({ cluster }: { readonly cluster: ClusterView }) {
  const t = useTranslations('jobs.list');
  const { running, interrupted, waiting } = cluster.jobs;
  if (running + interrupted + waiting === 0) return null;
  const [Icon, label] =
    running > 0
      ? ([LoaderCircle, t('running', { count: running })] as const)
      : waiting > 0
        ? ([Hourglass, t('waiting', { count: waiting })] as const)
        : ([TriangleAlert, t('interrupted', { count: interrupted })] as const);
  return (
    <Link
      href={pagePaths.jobs(cluster.id)}
      title={label}
      className={cx(buttonClass('quiet'), '!px-2', running === 0 && '!text-warn-text')}
    >
      <Icon aria-hidden size={14} />
      <span className="sr-only lg:not-sr-only">{label}</span>
    </Link>
  );
}
