import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sessionsResponse } from '@/lib/api/sessions';
import { lastSessions, readSessions } from '@/lib/services/ensemble/sessions/sessions';

const options = {
  permission: 'clients',
  where: 'somewhere',
  reply: sessionsResponse,
  isShared: true,
} as const;

export const GET = clusterGet(options, lastSessions);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute({ ...options, act: 'read' }, readSessions);
