import { clusterGet, clusterRoute } from '@/lib/services/http';
import { membersResponse } from '@/lib/api/members';
import { lastMembers, readMembers } from '@/lib/services/ensemble/members-view/members';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: membersResponse },
  async (cluster) => ({
    reading: await lastMembers(cluster),
  }),
);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'read', reply: membersResponse },
  async (cluster) => ({
    reading: await readMembers(cluster),
  }),
);
