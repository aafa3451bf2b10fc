import { useQuery } from '@tanstack/react-query';
import type { AclIdentity } from '@/lib/api/acl-change';
import type { NodeResponse } from '@/lib/api/znodes';
import { api, apiQuery } from './api';
import { usePointInTime } from './point-in-time';

const identitiesFreshMs = 60_000;

/** The identities that ACLs near a znode use. They are only suggestions, so a failure gives none. */
export function useAclIdentities(cluster: string, path: string, enabled: boolean): readonly AclIdentity[] {
  const { data } = useQuery({
    ...apiQuery('GET clusters/[cluster]/acl/identities', enabled ? { cluster, query: { path } } : null),
    staleTime: identitiesFreshMs,
  });
  return data?.identities ?? [];
}

/** False until it is certain that the console lacks the permission. An open znode needs no request. */
export function useIsDenied(
  cluster: string,
  node: NodeResponse | undefined,
  permission: 'WRITE' | 'ADMIN',
): boolean {
  const isOpen = node?.acl?.some((one) => one.scheme === 'world' && one.permissions.includes(permission));
  const enabled = usePointInTime() === null && isOpen === false;
  const { data } = useQuery({
    queryKey: ['aclDenied', cluster, node?.path, node?.acl],
    queryFn: () => api('GET clusters/[cluster]/acl/denied', { cluster, query: { path: node!.path } }),
    enabled,
    staleTime: 0,
  });
  return data?.denied.includes(permission) === true;
}
