'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useIsStaying } from '@/components/ui/address';
import { useToast } from '@/components/ui/toast';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { pagePaths } from '@/lib/queries/paths';
import { forgetReads, preloadCluster } from '@/lib/queries/settings';

/** Opens the page that follows a form: the tree of a new cluster, the znode at `path`, or else the list of clusters. */
export function useLanding(
  isNew: boolean,
  path: string | undefined,
): (saved: ManagedCluster) => Promise<void> {
  const t = useTranslations('settings.form');
  const router = useRouter();
  const client = useQueryClient();
  const toast = useToast();
  const isStaying = useIsStaying();
  return async ({ id, label }) => {
    forgetReads(client, id);
    const opensTree = (isNew || path !== undefined) && (await preloadCluster(client, id));
    // Back must not return to a form whose credentials are saved.
    if (opensTree && isStaying())
      return router[path === undefined ? 'push' : 'replace'](pagePaths.tree(id, path));
    toast({ tone: 'good', title: t(isNew ? 'add.done' : 'edit.done', { name: label }) });
    if (isStaying()) router.push(pagePaths.clusterSettings());
  };
}
