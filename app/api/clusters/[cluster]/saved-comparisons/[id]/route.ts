import { clusterRoute } from '@/lib/services/http';
import { z } from 'zod';
import { savedComparison, savedResponse } from '@/lib/api/saved-comparisons';
import { removeSaved, save } from '@/lib/services/bulk/compare/saved';
import { runSaved, runDueAndListSaved, savedOf } from '@/lib/services/bulk/compare/saved-runs';

const options = {
  params: ['id'],
  permission: 'jobs',
  where: 'somewhere',
  act: 'arrange',
  reply: savedResponse,
} as const;

export const PUT = clusterRoute({ ...options, body: savedComparison }, async (cluster, { body, params }) => {
  await save(cluster, body, params.id);
  return runDueAndListSaved(cluster);
});

export const POST = clusterRoute(
  { ...options, permission: 'read', body: z.strictObject({}) },
  (cluster, { params }) => runSaved(cluster, params.id),
);

export const DELETE = clusterRoute(options, (cluster, { params }) => {
  removeSaved(cluster, params.id);
  return savedOf(cluster);
});
