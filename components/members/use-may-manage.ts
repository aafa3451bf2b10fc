import { useCluster } from '@/lib/queries/clusters';
import { usePermissions } from '@/lib/queries/permissions';

/** Whether the user may read the members' settings and restart plans. False until the permissions are known. */
export function useMayManage(cluster: string): boolean {
  const permissions = usePermissions(cluster);
  return useCluster(cluster) !== undefined && permissions.hasAll('members');
}
