import { clusterGet, clusterRoute } from '@/lib/services/http';
import { clientNamesRequest, clientNamesResponse, sessionNamesResponse } from '@/lib/api/clients';
import { languageOf } from '@/lib/i18n/request-locale';
import { nameClients, nameSessions } from '@/lib/services/health/clients/names';

export const GET = clusterGet(
  { permission: 'clients', where: 'somewhere', reply: sessionNamesResponse },
  (cluster, { request }) => nameSessions(cluster, languageOf(request)),
);

/** Changes nothing. It is a POST because the list is too long for a URL. */
export const POST = clusterRoute(
  {
    permission: 'clients',
    where: 'somewhere',
    act: 'read',
    body: clientNamesRequest,
    reply: clientNamesResponse,
  },
  (cluster, { body, request }) => nameClients(cluster, body.clients, languageOf(request)),
);
