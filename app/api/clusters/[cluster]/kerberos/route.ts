import { clusterRoute } from '@/lib/services/http';
import { kerberosResponse } from '@/lib/api/kerberos';
import { kerberosTest } from '@/lib/services/ensemble/members/kerberos';

export const dynamic = 'force-dynamic';

/** Opens a session at each member and changes nothing, so that it is allowed on a read-only cluster too. */
export const POST = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'read', reply: kerberosResponse },
  (cluster) => kerberosTest(cluster).run(),
);
