'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { clusterQuery } from '@/lib/queries/clusters';
import { nodeQuery } from '@/lib/queries/znodes';

/** Requests a link's znode together with the cluster, for which the page waits. */
export function EarlyRead({ cluster }: { readonly cluster: string }) {
  const client = useQueryClient();
  useEffect(() => {
    const search = new URLSearchParams(location.search);
    const path = search.get('path');
    if (path === null || search.has('at') || client.getQueryData(clusterQuery(cluster).queryKey)) return;
    void client.prefetchQuery(nodeQuery(cluster, path));
  }, [client, cluster]);
  return null;
}
