'use client';

import { KeyRound, Lock } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { useAddressQuery } from '@/components/ui/address';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

/** Shown for the znode in the page's address if its ACL does not let the console read it. */
export function NoAccess({ cluster }: { readonly cluster: Pick<ClusterInfo, 'id'> }) {
  const t = useTranslations('node.noAccess');
  const { mayChangeSettings } = useVisitor();
  const path = useAddressQuery(['path']).get('path') ?? '/';
  if (!mayChangeSettings) return <EmptyState icon={Lock} title={t('askAdministrator')} />;
  return (
    <EmptyState
      icon={Lock}
      title={t('title')}
      actions={
        <Link href={pagePaths.addCredentials(cluster.id, path)} className={buttonClass('primary')}>
          <KeyRound aria-hidden size={14} />
          {t('add')}
        </Link>
      }
    />
  );
}
