import { useQueryClient } from '@tanstack/react-query';
import { useLive } from './live';
import { invalidateNode } from './znodes';

const namesPath = (part: unknown, path: string): boolean =>
  typeof part === 'object' && part !== null && 'path' in part && part.path === path;

/** Returns a function that reads again all that the page shows of a znode, and the visible rows of tree and table. */
export function useRefreshNode(cluster: string): (path: string) => void {
  const client = useQueryClient();
  const { rows } = useLive();
  return (path) => {
    rows.expire();
    void invalidateNode(client, cluster, path);
    // These are its history, checks and approval requests.
    void client.invalidateQueries({
      predicate: ({ queryKey }) => queryKey[1] === cluster && queryKey.some((part) => namesPath(part, path)),
    });
  };
}
