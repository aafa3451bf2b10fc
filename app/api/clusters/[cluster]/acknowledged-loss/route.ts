import { clusterRoute } from '@/lib/services/http';
import { acknowledgedLoss, acknowledgeLossBody } from '@/lib/api/problems';
import { acknowledgeLoss, reopenLoss } from '@/lib/services/health/diagnosis/facts/intended-loss';

/** Changes nothing in the cluster, so read-only clusters allow it. */
const access = {
  permission: 'members',
  where: 'everywhere',
  act: 'arrange',
  reply: acknowledgedLoss,
} as const;

export const PUT = clusterRoute({ ...access, body: acknowledgeLossBody }, async (cluster, { body }) => {
  await acknowledgeLoss(cluster, body.lossAt);
  return { isAcknowledged: true };
});

export const DELETE = clusterRoute(access, (cluster) => {
  reopenLoss(cluster);
  return { isAcknowledged: false };
});
