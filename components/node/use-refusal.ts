'use client';

import { useCallback } from 'react';
import { useTranslations } from 'use-intl';
import type { ClusterInfo, Grant } from '@/lib/api/clusters';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { usePermissions } from '@/lib/queries/permissions';

type Permission = Grant['can'][number];

const writes: readonly Permission[] = ['edit', 'delete', 'acl', 'jobs'];

/**
 * Returns why the user cannot use a permission on a znode (`at`), on its subtree (`below`) or on any child (`child`),
 * or null if they can. Menus show the reason beside the disabled item.
 */
export type RefusalLookup = (
  permission: Permission,
  scope: 'at' | 'below' | 'child',
  path: string,
) => string | null;

export function useRefusal(
  { id, refusesChanges }: Pick<ClusterInfo, 'id' | 'refusesChanges'>,
  /** Checks against the live tree, even if the page shows a point in time. */
  ignoresPointInTime = false,
): RefusalLookup {
  const may = usePermissions(id);
  const t = useTranslations('node.actions');
  const isPast = usePointInTime() !== null && !ignoresPointInTime;
  return useCallback(
    (permission, scope, path) => {
      if (isPast && writes.includes(permission)) return t('past');
      if (refusesChanges !== null && writes.includes(permission)) return t(refusesChanges);
      const isGranted =
        scope === 'child' ? may.children(permission, path)?.isEmpty !== true : may[scope](permission, path);
      return isGranted ? null : t('notGranted', { right: permission });
    },
    [may, t, refusesChanges, isPast],
  );
}
