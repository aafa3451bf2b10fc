import type { Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { SocksClient } from 'socks';
import { buildConnector } from 'undici';
import { ProxyError } from './proxy-error';

/** Undici's own SOCKS5 client is experimental, and prints a warning. */

const timeoutMs = 10_000;

async function tunnel(proxy: URL, host: string, port: number): Promise<Socket> {
  try {
    const { socket } = await SocksClient.createConnection({
      command: 'connect',
      destination: { host, port },
      proxy: {
        type: 5,
        host: proxy.hostname.replace(/^\[|\]$/g, ''),
        port: Number(proxy.port || 1080),
        userId: unescape(proxy.username),
        password: unescape(proxy.password),
      },
      timeout: timeoutMs,
    });
    return socket;
  } catch (error) {
    // Only the message is used: the library's error also holds the password.
    const { message } = error as Error;
    throw new ProxyError('proxyFailed', proxy.host, /\bE[A-Z_]{4,}\b/.exec(message)?.[0] ?? message);
  }
}

/** Connects through a SOCKS5 proxy, which also resolves the server's name. */
export function socksConnector(proxy: URL, tls: buildConnector.BuildOptions): buildConnector.connector {
  const secure = buildConnector(tls);
  return (options, done) => {
    const isSecure = options.protocol === 'https:';
    tunnel(proxy, options.hostname, Number(options.port || (isSecure ? 443 : 80))).then(
      (httpSocket) => (isSecure ? secure({ ...options, httpSocket }, done) : done(null, httpSocket)),
      (error: Error) => done(error, null),
    );
  };
}
