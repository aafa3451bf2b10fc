import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sampleClientsResponse } from '@/lib/api/sample';
import { sampleResponse } from '@/lib/api/znodes';
import {
  sampleClientsStatus,
  removeSampleClients,
  startSampleClients,
} from '@/lib/services/entry/sample/sample-clients';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'members', where: 'everywhere', reply: sampleClientsResponse },
  (cluster) => sampleClientsStatus(cluster),
);

export const POST = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: sampleClientsResponse },
  (cluster) => startSampleClients(cluster),
);

export const DELETE = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => removeSampleClients(cluster),
);
