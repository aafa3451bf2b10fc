import { skipToken, useQuery, useQueryClient } from '@tanstack/react-query';
import { pagePaths } from './paths';
import { useRun } from './run';

/** The server measures subtree sizes on request. The last result for a path is cached while the page is open. */

export function useSizes(cluster: string, path: string) {
  const client = useQueryClient();
  const idKey = ['sizesOf', cluster, path] as const;
  const { data: id = null } = useQuery<string>({ queryKey: idKey, queryFn: skipToken, staleTime: Infinity });
  const { query, start, stop } = useRun('clusters/[cluster]/sizes', cluster, id, {
    keepsResult: true,
    onStart: (view, body) => client.setQueryData(['sizesOf', cluster, body.path], view.id),
  });
  return { view: query.data, start, stop, path, usageHref: pagePaths.usage(cluster, path) };
}
