import { useMemo } from 'react';
import { accessPattern } from '@/lib/access/path-pattern';
import { fullAccess, permissionsOfRoles, type ClusterPermissions } from '@/lib/access/roles';
import { homePathOf, visibilityOf, type Visibility } from '@/lib/access/visibility';
import type { Grant } from '@/lib/api/clusters';
import { useCluster } from './clusters';

const permissionsByGrants = new WeakMap<readonly Grant[], ClusterPermissions>();

function permissionsOfGrants(grants: readonly Grant[]): ClusterPermissions {
  const known = permissionsByGrants.get(grants);
  if (known !== undefined) return known;
  const permissions = permissionsOfRoles(
    grants.map(({ can, paths }) => ({
      name: '',
      who: [],
      clusters: null,
      can: new Set(can),
      paths: paths?.map(accessPattern) ?? null,
    })),
  );
  permissionsByGrants.set(grants, permissions);
  return permissions;
}

/**
 * Returns the user's permissions in the cluster: `usePermissions(cluster).at('edit', path)`. They only decide what
 * pages offer; the server checks again. Allows everything until the clusters are loaded.
 */
export function usePermissions(cluster: string): ClusterPermissions {
  const grants = useCluster(cluster)?.grants ?? null;
  return grants === null ? fullAccess : permissionsOfGrants(grants);
}

/** Returns the part of the tree that the user's roles show. */
export function useVisibility(cluster: string): Visibility {
  const permissions = usePermissions(cluster);
  return useMemo(() => visibilityOf(permissions), [permissions]);
}

/** Returns the start path for a user who sees only one subtree, or null for the root. */
export function useHomePath(cluster: string): string | null {
  return homePathOf(useVisibility(cluster));
}
