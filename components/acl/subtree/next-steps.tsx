'use client';

import { BellPlus, Lock } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { usePageSnapshot } from '@/components/ui/use-page-snapshot';
import type { AclScanView } from '@/lib/api/acl-scans';
import type { ClusterInfo } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import type { AclChangeForm } from '../change-form';
import type { OpenChange } from './acl-group-row';
import { isOpenGroup } from './group-access';

interface NextStepsProps {
  readonly cluster: Pick<ClusterInfo, 'id'>;
  readonly view: AclScanView;
  readonly onChange: OpenChange;
}

/** Revokes every permission except READ from `world:anyone`, so that clients that only read keep working. */
const closing: Partial<AclChangeForm> = {
  mode: 'revoke',
  identity: { scheme: 'world', id: 'anyone' },
  permissions: ['WRITE', 'CREATE', 'DELETE', 'ADMIN'],
};

/** Offers to protect the subtree, and to keep checking its ACLs. */
export function NextSteps({ cluster, view: { path, acls }, onChange }: NextStepsProps) {
  const t = useTranslations();
  const isSnapshot = usePageSnapshot() !== null;
  const mayCheck = usePermissions(cluster.id).below('edit', path) && !isSnapshot;
  const isOpen = acls.some(
    (group) => isOpenGroup(group) && group.acl.some(({ scheme }) => scheme === 'world'),
  );
  if ((onChange === null || !isOpen) && !mayCheck) return null;
  return (
    <div className="flex flex-wrap gap-2">
      {onChange !== null && isOpen && (
        <Button icon={Lock} onClick={() => onChange(closing)}>
          {t('aclScan.revoke')}
        </Button>
      )}
      {mayCheck && (
        <Link href={`${pagePaths.checks(cluster.id, path)}&everyoneCan=read`} className={buttonClass()}>
          <BellPlus aria-hidden size={14} />
          {t('aclScan.addCheck')}
        </Link>
      )}
    </div>
  );
}
