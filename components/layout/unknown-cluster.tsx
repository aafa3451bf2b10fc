'use client';

import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/states';
import { pagePaths } from '@/lib/queries/paths';
import { useBundled } from '@/lib/queries/start';

/** Replaces the page of a cluster that is not in use. */
export function UnknownCluster({ id }: { readonly id: string }) {
  const t = useTranslations();
  const { data, isLoading } = useBundled(useVisitor().mayChangeSettings);
  if (isLoading) return null;
  const bundled = data?.bundled?.cluster === id && data.bundled.state !== 'running' ? data.bundled : null;
  const action = (
    <Link href={bundled ? pagePaths.addCluster() : pagePaths.fleet()} className={buttonClass('primary')}>
      {t(bundled ? 'connect.bundled.whereToStart' : 'frame.pages.fleet')}
    </Link>
  );
  const title = bundled
    ? t('connect.bundled.isStopped', { kind: bundled.kind })
    : t('frame.cluster.unknownTitle', { id });
  return (
    <EmptyState heading="h1" title={title} className="wrap-anywhere" actions={action}>
      {bundled ? bundled.hasData && t('connect.bundled.keptData') : t('frame.cluster.unknownNext')}
    </EmptyState>
  );
}
