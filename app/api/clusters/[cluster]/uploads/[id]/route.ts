import { clusterGet, clusterRoute } from '@/lib/services/http';
import { requireBytes } from '@/lib/services/core/http/request-body';
import { readUploadQuery, uploadQuery, uploadView } from '@/lib/api/transfer';
import { dropUpload, readUpload, writePart } from '@/lib/services/bulk/transfer/uploads';

const options = {
  params: ['id'],
  permission: 'jobs',
  where: 'somewhere',
  act: 'prepare',
  reply: uploadView,
} as const;

export const GET = clusterGet(
  { params: ['id'], permission: 'jobs', where: 'somewhere', query: readUploadQuery, reply: uploadView },
  (cluster, { params, query }) => readUpload(cluster, params.id, query),
);

export const PUT = clusterRoute({ ...options, query: uploadQuery }, (cluster, { params, query, request }) =>
  writePart(cluster, requireBytes(request), { id: params.id, at: query.at }),
);

export const DELETE = clusterRoute(options, async (cluster, { params }) => {
  const id = params.id;
  const view = await readUpload(cluster, id);
  await dropUpload(cluster, id);
  return view;
});
