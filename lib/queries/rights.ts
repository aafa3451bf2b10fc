import { pathPattern } from '@/lib/access/path-pattern';
import { everything, reachOf, type Reach } from '@/lib/access/roles';
import { homeOf, sightOf } from '@/lib/access/sight';
import type { Grant } from '@/lib/api/clusters';
import { useCluster } from './clusters';

const reaches = new WeakMap<readonly Grant[], Reach>();

function reachOfGrants(grants: readonly Grant[]): Reach {
  const known = reaches.get(grants);
  if (known !== undefined) return known;
  const reach = reachOf(
    grants.map(({ can, paths }) => ({
      name: '',
      who: [],
      clusters: null,
      can: new Set(can),
      paths: paths?.map(pathPattern) ?? null,
    })),
  );
  reaches.set(grants, reach);
  return reach;
}

/**
 * Returns the user's permissions in the cluster: `usePermissions(cluster).at('edit', path)`. They only decide what
 * pages offer; the server checks again. Allows everything until the clusters are loaded.
 */
export function useMay(cluster: string): Reach {
  const grants = useCluster(cluster)?.grants ?? null;
  return grants === null ? everything : reachOfGrants(grants);
}

/** Returns the start path for a user who sees only one subtree, or null for the root. */
export function useHome(cluster: string): string | null {
  return homeOf(sightOf(useMay(cluster)));
}
