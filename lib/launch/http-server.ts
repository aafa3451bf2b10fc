import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { listenHost } from '@/lib/base/listen-host';
import { StartupError } from './startup-error';
import { describeListenError } from './ports';
import { endWhenStalled } from './stalled-uploads';

/**
 * Connection handling for the console's HTTP server. Node's default timeouts suit browsers, but these suit reverse
 * proxies (docs/deploy/proxies.md).
 */

/** Query strings contain znode paths, which may be long. */
export const headerBytesMax = 262_144;

/**
 * Must exceed the proxy's idle timeout. Otherwise the proxy may send a request just as the console closes the
 * connection, and return 502. Envoy has the longest timeout of the common proxies: one hour.
 */
export const httpIdleTimeoutMs = 3_620_000;

const limits = {
  maxHeaderSize: headerBytesMax,
  keepAliveTimeout: httpIdleTimeoutMs,
  /** Equally long, because it also closes connections that a proxy opened in advance and has not used yet. */
  headersTimeout: httpIdleTimeoutMs,
  /** No total limit: an upload may continue as long as it makes progress (stalled-uploads.ts). */
  requestTimeout: 0,
  /** TCP keepalive detects dead peers, and stops firewalls from dropping idle connections. */
  keepAlive: true,
  keepAliveInitialDelay: 60_000,
  /** The console decides by the path whether to serve a request without Host. */
  requireHostHeader: false,
} as const;

export interface HttpServer {
  readonly server: Server;
  listen(host: string, port: number): Promise<void>;
  /** Stops accepting connections, and resolves when all are closed. Each closes after its current response. */
  close(): Promise<void>;
}

export function createHttpServer(handler: RequestListener): HttpServer {
  const pending = new Set<ServerResponse>();
  /** Connections that browsers opened in advance. Node does not count them as idle. */
  const unused = new Set<Socket>();
  const server = createServer(limits, (request, response) => {
    unused.delete(request.socket);
    pending.add(response);
    if (!server.listening) response.shouldKeepAlive = false;
    response.once('close', () => {
      pending.delete(response);
      if (!server.listening) server.closeIdleConnections();
    });
    endWhenStalled(request, response);
    handler(request, response);
  });
  server.on('connection', (socket) => {
    unused.add(socket);
    socket.once('close', () => unused.delete(socket));
  });
  return {
    server,
    listen: (host, port) =>
      new Promise((resolve, reject) => {
        // The listener stays, because a server also reports each connection that it could not accept.
        server.on('error', (error: NodeJS.ErrnoException) =>
          reject(
            new StartupError(describeListenError(host, port, error.code ?? error.message), { cause: error }),
          ),
        );
        server.listen({ host: listenHost(host), port }, resolve);
      }),
    close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const response of pending) response.shouldKeepAlive = false;
      for (const socket of unused) socket.destroy();
      return closed;
    },
  };
}
