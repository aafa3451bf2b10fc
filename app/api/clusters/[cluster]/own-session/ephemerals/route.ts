import { clusterGet } from '@/lib/services/http';
import { ownEphemerals } from '@/lib/api/commands';
import { readOwnEphemerals } from '@/lib/services/ensemble/commands/own-session';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: ownEphemerals },
  readOwnEphemerals,
);
