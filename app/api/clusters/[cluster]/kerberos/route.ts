import { clusterRoute } from '@/lib/services/http';
import { kerberosResponse } from '@/lib/api/kerberos';
import { kerberosTest } from '@/lib/services/ensemble/members/kerberos';

/** Opens a session on each member but changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'read', reply: kerberosResponse },
  (cluster) => kerberosTest(cluster).run(),
);
