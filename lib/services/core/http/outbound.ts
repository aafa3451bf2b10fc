import 'server-only';
import { singleton } from '@/lib/config/singleton';
import { OutboundClient } from '@/lib/connect/http/outbound-client';

const outboundClient = singleton('outboundClient', () => new OutboundClient());

/** Fetches a URL outside the ensembles, with the connections that all services share. */
export const fetchOutbound: OutboundClient['fetch'] = (url, init) => outboundClient().fetch(url, init);
