import 'server-only';
import { EnvHttpProxyAgent, fetch, type RequestInit, type Response } from 'undici';
import { systemAuthorities } from '@/lib/client/authorities';

/**
 * Asks an address outside of the ensembles. It goes through the proxy that HTTPS_PROXY, HTTP_PROXY and NO_PROXY name, and trusts the
 * authorities of this system. Node's own `fetch` does neither in Node 20.
 */

let dispatcher: EnvHttpProxyAgent | null = null;

function outwards(): EnvHttpProxyAgent {
  const trust = { ca: [...systemAuthorities()] };
  dispatcher ??= new EnvHttpProxyAgent({ connect: trust, requestTls: trust, proxyTls: trust });
  return dispatcher;
}

export function fetchOutside(url: string, init: RequestInit): Promise<Response> {
  return fetch(url, { ...init, dispatcher: outwards() });
}
