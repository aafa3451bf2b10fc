import { unescape } from 'node:querystring';
import { Agent, buildConnector, Pool, ProxyAgent, type Dispatcher } from 'undici';
import { trustOptions } from '@/lib/client/authorities';
import { ProxyError } from './proxy-error';
import { forwards, isSocks } from './proxy-variables';
import { socksConnector } from './socks-connector';

/** Undici's connections for outbound-client.ts: direct, forwarded by a proxy, or through its tunnel. */

export { fetch } from 'undici';

/** Each caller limits its request with a signal. That does not end a CONNECT, which keeps the default limits. */
const timeouts = { headersTimeout: 0, bodyTimeout: 0 };

/** Undici would also offer HTTP/2, in which a proxy cannot be given a whole URL as the path. */
const http1 = { allowH2: false };

function loginHeaders({ username, password }: URL): Record<string, string> {
  const login = Buffer.from(`${unescape(username)}:${unescape(password)}`).toString('base64');
  return username === '' ? {} : { 'proxy-authorization': `Basic ${login}` };
}

function connectionsTo(proxy: URL, limits: Pool.Options = {}): Pool {
  const connect = buildConnector({ ...trustOptions(), ...http1 });
  return new Pool(proxy.origin, {
    ...limits,
    ...http1,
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

/** `authorities` replace those of the system for the server, but not for the proxy. */
export function dispatcherFor(target: URL, proxy: URL | null, authorities?: readonly string[]): Dispatcher {
  const trust = { ...trustOptions(authorities), ...http1 };
  if (proxy === null) return new Agent({ ...timeouts, ...http1, connect: trust });
  if (forwards(proxy, target)) return forwarderTo(proxy);
  if (isSocks(proxy)) return new Agent({ ...timeouts, ...http1, connect: socksConnector(proxy, trust) });
  const route = {
    uri: proxy.origin,
    headers: loginHeaders(proxy),
    clientFactory: () => connectionsTo(proxy),
  };
  return new ProxyAgent({ ...timeouts, ...http1, ...route, requestTls: trust });
}
