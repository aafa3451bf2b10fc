import { clusterGet, clusterRoute } from '@/lib/services/http';
import { clientLabelInput, clientLabelsResponse } from '@/lib/api/clients';
import { listLabels, setLabel } from '@/lib/services/health/clients/labels';

export const GET = clusterGet(
  { permission: 'clients', where: 'everywhere', reply: clientLabelsResponse },
  (cluster) => ({
    labels: listLabels(cluster.id),
  }),
);

/** All users see a label, so `clients`, which only reads, is not enough to set one. */
export const PUT = clusterRoute(
  {
    permission: 'edit',
    where: 'everywhere',
    act: 'arrange',
    body: clientLabelInput,
    reply: clientLabelsResponse,
  },
  (cluster, { body }) => ({ labels: setLabel(cluster, body) }),
);
