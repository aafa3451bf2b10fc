import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { StartFault } from './fault';
import { listenFault } from './ports';
import { endWhenStalled } from './stalled-uploads';

/**
 * The connections of the console's HTTP server: how long they are kept, and how they end. Node's own limits suit browsers;
 * these suit the proxies in front of the console (docs/proxies.md).
 */

/** Znode paths stand in queries, and may be long. */
export const headerBytesMax = 262_144;

/**
 * An idle connection must live longer here than in the proxy. Otherwise the proxy may send a request at the moment the
 * console closes, and answers 502. Envoy keeps connections longest of the common ones, for an hour.
 */
export const keptIdleMs = 3_620_000;

const limits = {
  maxHeaderSize: headerBytesMax,
  keepAliveTimeout: keptIdleMs,
  /** Also ends a connection that a proxy opened ahead of need and has not used yet, so it is as long. */
  headersTimeout: keptIdleMs,
  /** No limit for a whole request: an upload may take as long as it moves (stalled-uploads.ts). */
  requestTimeout: 0,
  /** Finds out when the other end of an idle connection is gone, and keeps firewalls between from forgetting it. */
  keepAlive: true,
  keepAliveInitialDelay: 60_000,
  /** A request without Host reaches the console, which decides by its path. */
  requireHostHeader: false,
} as const;

export interface HttpServer {
  readonly server: Server;
  listen(host: string, port: number): Promise<void>;
  /** Takes no new connection from now on, and resolves once all have ended: each does after its current answer. */
  close(): Promise<void>;
}

export function createHttpServer(answer: RequestListener): HttpServer {
  const answering = new Set<ServerResponse>();
  /** Browsers open connections ahead of need; Node does not count these as idle. */
  const unused = new Set<Socket>();
  const server = createServer(limits, (request, response) => {
    unused.delete(request.socket);
    answering.add(response);
    if (!server.listening) response.shouldKeepAlive = false;
    response.once('close', () => {
      answering.delete(response);
      if (!server.listening) server.closeIdleConnections();
    });
    endWhenStalled(request, response);
    answer(request, response);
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
          reject(new StartFault(listenFault(host, port, error.code ?? error.message), { cause: error })),
        );
        server.listen({ host, port }, resolve);
      }),
    close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const response of answering) response.shouldKeepAlive = false;
      for (const socket of unused) socket.destroy();
      return closed;
    },
  };
}
