import { unescape } from 'node:querystring';
import {
  Agent,
  buildConnector,
  fetch,
  Pool,
  ProxyAgent,
  type Dispatcher,
  type RequestInit,
  type Response,
} from 'undici';
import { causeChain } from '@/lib/base/cause-chain';
import { trustOptions } from '@/lib/client/authorities';
import { ProxyError, proxyErrorIn } from './proxy-error';
import { proxyFor } from './proxy-variables';

/**
 * Fetches URLs outside the ensembles, through the proxy of the environment and with the system's CAs. HTTPS uses a tunnel.
 * Plain HTTP is forwarded, because most proxies open tunnels only to port 443.
 */

/** Each caller limits its request with a signal. That does not end a CONNECT, which keeps the default limits. */
const timeouts = { headersTimeout: 0, bodyTimeout: 0 };
/** Proxies respond with these if a rule denies the request, or if they cannot reach the server. */
const refusalStatuses = [403, 500, 502, 503, 504];

const isSocks = (proxy: URL): boolean => proxy.protocol.startsWith('socks');
const forwards = (proxy: URL, target: URL): boolean => target.protocol === 'http:' && !isSocks(proxy);

function loginHeaders({ username, password }: URL): Record<string, string> {
  const login = Buffer.from(`${unescape(username)}:${unescape(password)}`).toString('base64');
  return username === '' ? {} : { 'proxy-authorization': `Basic ${login}` };
}

function connectionsTo(proxy: URL, limits: Pool.Options = {}): Pool {
  const connect = buildConnector(trustOptions());
  return new Pool(proxy.origin, {
    ...limits,
    // The certificate must name the proxy, and not the server in the Host header.
    connect: (options, done) =>
      connect({ ...options, servername: undefined }, (error, socket) => {
        if (error === null) return done(null, socket);
        const { code = 'UNKNOWN' } = error as NodeJS.ErrnoException;
        done(new ProxyError('proxyFailed', proxy.host, code), null);
      }),
  });
}

/** Undici's `proxyTunnel: false` still opens a tunnel if the proxy itself uses TLS. */
function forwarderTo(proxy: URL): Dispatcher {
  return connectionsTo(proxy, timeouts).compose((dispatch) => (options, handler) => {
    const { origin, host } = new URL(options.origin!);
    const headers = { ...(options.headers as Record<string, string>), host, ...loginHeaders(proxy) };
    return dispatch(
      { ...options, origin: proxy.origin, path: origin + options.path, headers },
      {
        onRequestStart: (...args) => handler.onRequestStart?.(...args),
        // `fetch` would turn this status into an error without a reason.
        onResponseStart: (controller, status, ...rest) =>
          status === 407
            ? controller.abort(new ProxyError('proxyRefused', proxy.host, '407'))
            : handler.onResponseStart?.(controller, status, ...rest),
        onResponseData: (...args) => handler.onResponseData?.(...args),
        onResponseEnd: (...args) => handler.onResponseEnd?.(...args),
        onResponseError: (...args) => handler.onResponseError?.(...args),
      },
    );
  });
}

function tunnelError(error: unknown, { host }: URL): ProxyError | undefined {
  for (const { message, code = '' } of causeChain(error) as NodeJS.ErrnoException[]) {
    const status = /^Proxy response \((\d+)\)/.exec(message)?.[1];
    if (status !== undefined) return new ProxyError('proxyRefused', host, status);
    if (/^(UND_ERR_(PRX_CONN|SOCKS5)|ECONNREFUSED|ENOTFOUND)/.test(code))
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
    let proxy: URL | null = null;
    try {
      proxy = proxyFor(target);
      const key = `${target.protocol} ${proxy?.href}`;
      if (!this.dispatchers.has(key)) this.dispatchers.set(key, this.dispatcherFor(target, proxy));
      return await fetch(url, { ...init, redirect: 'manual', dispatcher: this.dispatchers.get(key)! });
    } catch (error) {
      const cause = proxyErrorIn(error) ?? (proxy === null ? undefined : tunnelError(error, proxy));
      throw cause === undefined ? error : new TypeError('fetch failed', { cause });
    }
  }

  private dispatcherFor(target: URL, proxy: URL | null): Dispatcher {
    const trust = trustOptions(this.authorities);
    if (proxy === null) return new Agent({ ...timeouts, connect: trust });
    if (forwards(proxy, target)) return forwarderTo(proxy);
    const route = isSocks(proxy)
      ? { uri: proxy.href }
      : { uri: proxy.origin, headers: loginHeaders(proxy), clientFactory: () => connectionsTo(proxy) };
    return new ProxyAgent({ ...timeouts, ...route, requestTls: trust });
  }
}
