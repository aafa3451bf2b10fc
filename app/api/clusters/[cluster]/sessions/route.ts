import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sessionsResponse } from '@/lib/api/sessions';
import { lastSessions, readSessions } from '@/lib/services/ensemble/sessions/sessions';

export const dynamic = 'force-dynamic';

const options = {
  right: 'clients',
  where: 'somewhere',
  reply: sessionsResponse,
  isShared: true,
} as const;

export const GET = clusterGet(options, lastSessions);

/** Reads and changes nothing, so that it is allowed on a read-only cluster too. */
export const POST = clusterRoute({ ...options, act: 'read' }, readSessions);
