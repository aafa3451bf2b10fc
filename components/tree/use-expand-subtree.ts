'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import { ancestorPaths } from '@/lib/protocol/path';
import { api } from '@/lib/queries/api';
import { childrenQuery } from '@/lib/queries/children';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { expandSubtrees } from './expand-subtree';
import type { Expansion } from './use-expanded';

/** Runs one expansion at a time. Stop it before collapsing a folder, or it opens that folder again. */
export function useExpandSubtree(cluster: string, expand: Expansion['expand']) {
  const t = useTranslations('tree');
  const toast = useToast();
  const client = useQueryClient();
  const at = usePointInTime()?.at;
  const running = useRef<AbortController>(null);
  const stop = (): void => running.current?.abort();
  useEffect(() => stop, [cluster, at]);
  const start = async (roots: readonly string[]): Promise<void> => {
    stop();
    const { signal } = (running.current = new AbortController());
    const isComplete = await expandSubtrees(roots, {
      signal,
      async open(path) {
        const query = childrenQuery(client, cluster, path, '', at);
        // A list that has failed may be oversize, so it is not requested again.
        if (!client.getQueryState(query.queryKey)?.error) await client.prefetchQuery(query);
        const list = client.getQueryData(query.queryKey);
        if (list?.total !== 0 && !signal.aborted) expand([...ancestorPaths(path), path]);
        return list?.names ?? [];
      },
      stats: async (path, names) =>
        (await api('POST clusters/[cluster]/stats', { cluster, body: { path, names, at }, signal })).children,
    });
    if (!isComplete && !signal.aborted) toast({ id: 'expand-subtree', title: t('partlyExpanded') });
  };
  return { start, stop };
}
