import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sessionsResponse } from '@/lib/api/sessions';
import { lastSessions, readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { withChecksOff } from '@/lib/services/health/diagnosis/session-checks';

const options = {
  permission: 'clients',
  where: 'somewhere',
  reply: sessionsResponse,
  isShared: true,
} as const;

export const GET = clusterGet(options, (cluster) => withChecksOff(cluster, lastSessions(cluster)));

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute({ ...options, act: 'read' }, async (cluster) =>
  withChecksOff(cluster, await readSessions(cluster)),
);
