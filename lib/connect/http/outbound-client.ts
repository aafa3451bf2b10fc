import type { Dispatcher, RequestInit, Response } from 'undici';
import { causeChain } from '@/lib/base/cause-chain';
import { ProxyError, proxyErrorIn } from './proxy-error';
import { forwards, proxyFor } from './proxy-variables';

/**
 * Fetches URLs outside the ensembles, through the proxy of the environment and with the system's CAs. HTTPS uses a tunnel.
 * Plain HTTP is forwarded, because most proxies open tunnels only to port 443.
 */

/** Proxies respond with these if a rule denies the request, or if they cannot reach the server. */
const refusalStatuses = [403, 500, 502, 503, 504];

function tunnelError(error: unknown, { host }: URL): ProxyError | undefined {
  for (const { message, code = '' } of causeChain(error) as NodeJS.ErrnoException[]) {
    const status = /^Proxy response \((\d+)\)/.exec(message)?.[1];
    if (status !== undefined) return new ProxyError('proxyRefused', host, status);
    if (/^(UND_ERR_PRX_CONN|ECONNREFUSED|ENOTFOUND)/.test(code))
      return new ProxyError('proxyFailed', host, code);
  }
  return undefined;
}

/** Returns an error if a proxy may have sent this status itself. HTTP does not show who did. */
export function possibleProxyRefusal(url: string, status: number): ProxyError | null {
  const target = new URL(url);
  const proxy = refusalStatuses.includes(status) ? proxyFor(target) : null;
  return proxy !== null && forwards(proxy, target)
    ? new ProxyError('proxyOrTarget', proxy.host, String(status))
    : null;
}

/** Idle connections close by themselves, so a client needs no cleanup. */
export class OutboundClient {
  private readonly dispatchers = new Map<string, Dispatcher>();

  /** `authorities` replace those of the system for servers, but not for the proxy. */
  constructor(private readonly authorities?: readonly string[]) {}

  /** Follows no redirect. A failure of the proxy is a `ProxyError` in the `cause` of the usual `TypeError`. */
  async fetch(url: string, init: Omit<RequestInit, 'redirect'>): Promise<Response> {
    const target = new URL(url);
    // Undici is large, and many consoles fetch nothing.
    const { dispatcherFor, fetch } = await import('./dispatchers');
    let proxy: URL | null = null;
    try {
      proxy = proxyFor(target);
      const key = `${target.protocol} ${proxy?.href}`;
      if (!this.dispatchers.has(key))
        this.dispatchers.set(key, dispatcherFor(target, proxy, this.authorities));
      return await fetch(url, { ...init, redirect: 'manual', dispatcher: this.dispatchers.get(key)! });
    } catch (error) {
      const cause = proxyErrorIn(error) ?? (proxy === null ? undefined : tunnelError(error, proxy));
      throw cause === undefined ? error : new TypeError('fetch failed', { cause });
    }
  }
}
