import { clusterRoute } from '@/lib/services/http';
import { requireBytes } from '@/lib/services/core/http/request-body';
import { uploadView } from '@/lib/api/transfer';
import { writePart } from '@/lib/services/bulk/transfer/uploads';

export const POST = clusterRoute(
  { permission: 'jobs', where: 'somewhere', act: 'prepare', reply: uploadView },
  (cluster, { request }) => writePart(cluster, requireBytes(request)),
);
