import { clusterGet } from '@/lib/services/http';
import { ownEphemerals } from '@/lib/api/commands';
import { readOwnEphemerals } from '@/lib/services/ensemble/commands/own-session';

export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: ownEphemerals }, readOwnEphemerals);
