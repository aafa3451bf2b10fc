'use client';

import { useTranslations } from 'use-intl';
import type { NodeResponse } from '@/lib/api/znodes';
import { useIsDenied } from '@/lib/queries/acls';

/** Returns the reason to show if the znode's ACL is known to deny the console a permission. */
export function useAclRefusal(
  cluster: string,
  node: NodeResponse | undefined,
  permission: 'WRITE' | 'ADMIN',
): string | null {
  const t = useTranslations('acl');
  return useIsDenied(cluster, node, permission)
    ? t('denied', { permission: t(`permissionNames.${permission}`) })
    : null;
}
