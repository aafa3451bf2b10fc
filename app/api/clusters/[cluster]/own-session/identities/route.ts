import { clusterGet } from '@/lib/services/http';
import { ownIdentities } from '@/lib/api/commands';
import { readOwnIdentities } from '@/lib/services/ensemble/commands/own-session';

export const GET = clusterGet(
  { permission: 'acl', where: 'somewhere', reply: ownIdentities },
  readOwnIdentities,
);
