import { clusterGet } from '@/lib/services/http';
import { ownIdentities } from '@/lib/api/commands';
import { readOwnIdentities } from '@/lib/services/ensemble/commands/own-session';

export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'acl', where: 'somewhere', reply: ownIdentities }, readOwnIdentities);
