import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sampleClientsResponse } from '@/lib/api/sample';
import { sampleResponse } from '@/lib/api/znodes';
import {
  sampleClientsStatus,
  removeSampleClients,
  startSampleClients,
} from '@/lib/services/entry/sample/sample-clients';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: sampleClientsResponse },
  (cluster) => sampleClientsStatus(cluster),
);

export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: sampleClientsResponse },
  (cluster) => startSampleClients(cluster),
);

export const DELETE = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => removeSampleClients(cluster),
);
