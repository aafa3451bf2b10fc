import { clusterGet, clusterRoute } from '@/lib/services/http';
import { logQuery, memberLogResponse, pasteLogRequest } from '@/lib/api/member-logs';
import { memberLog, pasteLog } from '@/lib/services/ensemble/logs/member-logs';

const common = { permission: 'members', where: 'everywhere', reply: memberLogResponse } as const;

export const GET = clusterGet({ ...common, query: logQuery }, (cluster, { query }) =>
  memberLog(cluster, query.member),
);

/** A pasted log becomes evidence for all users, but changes nothing in the cluster. */
export const POST = clusterRoute({ ...common, act: 'arrange', body: pasteLogRequest }, (cluster, { body }) =>
  pasteLog(cluster, body.member, body.text),
);
