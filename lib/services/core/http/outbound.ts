import 'server-only';
import { EnvHttpProxyAgent, fetch, type RequestInit, type Response } from 'undici';
import { trustOptions } from '@/lib/client/authorities';
import { singleton } from '@/lib/config/singleton';

/**
 * Fetches URLs outside the ensembles. It honours HTTPS_PROXY, HTTP_PROXY and NO_PROXY and trusts the system's CAs. In
 * Node 20, the built-in `fetch` does neither.
 */

const outboundDispatcher = singleton('outboundDispatcher', () => {
  const trust = trustOptions();
  return new EnvHttpProxyAgent({ connect: trust, requestTls: trust, proxyTls: trust });
});

export function fetchOutbound(url: string, init: RequestInit): Promise<Response> {
  return fetch(url, { ...init, dispatcher: outboundDispatcher() });
}
