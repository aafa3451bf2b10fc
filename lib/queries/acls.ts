import { queryOptions, useQuery } from '@tanstack/react-query';
import type { AclIdentity } from '@/lib/api/acl-change';
import type { AclEntry } from '@/lib/api/common';
import { api, apiQuery } from './api';

const identitiesFreshMs = 60_000;
const lockoutFreshMs = 5_000;

/** The identities that ACLs near a znode use. They are only suggestions, so a failure gives none. */
export function useAclIdentities(cluster: string, path: string, enabled: boolean): readonly AclIdentity[] {
  const { data } = useQuery({
    ...apiQuery('GET clusters/[cluster]/acl/identities', enabled ? { cluster, query: { path } } : null),
    staleTime: identitiesFreshMs,
  });
  return data?.identities ?? [];
}

/** The permissions that the console would lack under an ACL. */
export function lockoutQuery(cluster: string, path: string, acl: readonly AclEntry[]) {
  return queryOptions({
    queryKey: ['aclLockout', cluster, path, acl],
    queryFn: () => api('POST clusters/[cluster]/acl/lockout', { cluster, body: { path, acl: [...acl] } }),
    staleTime: lockoutFreshMs,
    retry: false,
  });
}
