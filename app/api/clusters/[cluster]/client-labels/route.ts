import { clusterGet, clusterRoute } from '@/lib/services/http';
import { clientLabelInput, clientLabelsResponse } from '@/lib/api/clients';
import { listLabels, setLabel } from '@/lib/services/health/clients/labels';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'clients', where: 'everywhere', reply: clientLabelsResponse },
  (cluster) => ({
    labels: listLabels(cluster.id),
  }),
);

/** All users see a label, so `clients`, which only reads, is not enough to set one. */
export const PUT = clusterRoute(
  { right: 'edit', where: 'everywhere', act: 'arrange', body: clientLabelInput, reply: clientLabelsResponse },
  (cluster, { body }) => ({ labels: setLabel(cluster, body) }),
);
