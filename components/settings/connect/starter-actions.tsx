'use client';

import { Plus } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';

/** Links to the form from the first page of a console that was started without a configuration file. */
export function AddClusterOffer({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('settings.clusters');
  const { mayChangeSettings } = useVisitor();
  const source = useCluster(cluster)?.source;
  if (!mayChangeSettings || (source !== 'bundled' && source !== 'option')) return null;
  return (
    <Link href={pagePaths.addCluster()} className={buttonClass()}>
      <Plus aria-hidden size={14} />
      {t('add')}
    </Link>
  );
}
