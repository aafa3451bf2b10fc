import { clusterGet } from '@/lib/services/http';
import { lockListResponse } from '@/lib/api/locks';
import { listLocks } from '@/lib/services/ensemble/locks/lock-list';

export const GET = clusterGet(
  { permission: 'clients', where: 'somewhere', reply: lockListResponse },
  listLocks,
);
