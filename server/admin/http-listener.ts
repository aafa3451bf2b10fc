import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import type { Readable } from 'node:stream';
import type { ConnectionGate } from '@/server/net/client-port';
import type { HostPort } from '@/server/quorum/contract';
import { sendPieces } from '@/server/net/send-pieces';
import type { Log } from '@/server/runtime/log';
import { isWildcardHost } from '@/lib/base/listen-host';
import { inPieces } from './pieces';

/** An HTTP listener that limits the resources of each client. Only POSTs to selected paths use their body. */

/** Jetty's limits. */
const headerBytesMax = 8 << 10;
const headersMax = 100;
/** An unused body is skipped if its declared length is at most this. */
const bodyBytesMax = 8 << 10;
/** Further connections are closed immediately. */
const connectionsMax = 64;
/** The time limit for receiving a request, unless the idle timeout is shorter. */
const requestMsMax = 30_000;
const sweepMs = 1_000;

/** The time limit for receiving the body of an accepted POST. */
const bodyMsMax = 3_600_000;

const methods = 'GET, HEAD, OPTIONS';
const refusedMethods: readonly string[] = ['POST', 'PUT', 'DELETE'];

export interface HttpOptions {
  /** The listener's name in log messages. */
  readonly name: string;
  readonly address: HostPort;
  /** 0 means no limit. */
  readonly idleTimeoutMs: number;
  readonly log: Log;
  /** The TLS layer that connections pass first, or null. */
  readonly gate: ConnectionGate | null;
  /** Handles GET and HEAD. An exception becomes a 500. */
  answer(target: AdminRequest, response: ServerResponse): Promise<void>;
  /** Handles POSTs to the paths that it accepts. The body is streamed. */
  readonly post?: {
    takes(path: string): boolean;
    answer(target: AdminRequest, body: Readable, response: ServerResponse): Promise<void>;
  };
}

export interface AdminRequest {
  /** The percent-decoded path. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly authorization: string | null;
  readonly forwardedFor: string | null;
  readonly socket: Socket;
}

export class HttpListener {
  private constructor(
    private readonly server: http.Server,
    private readonly options: HttpOptions,
  ) {}

  /** Resolves once it listens. Rejects with the system's error if it cannot. */
  static open(options: HttpOptions): Promise<HttpListener> {
    const { address, idleTimeoutMs, log, name, gate } = options;
    const requestMs = idleTimeoutMs === 0 ? requestMsMax : Math.min(idleTimeoutMs, requestMsMax);
    const limits = {
      maxHeaderSize: headerBytesMax,
      headersTimeout: requestMs,
      requestTimeout: options.post === undefined ? requestMs : bodyMsMax,
      // Node adds a second, and the sum must fit a timer.
      keepAliveTimeout: Math.min(idleTimeoutMs, 2 ** 31 - 1 - 1_000),
      connectionsCheckingInterval: sweepMs,
    };
    const server = http.createServer(limits);
    const listener = new HttpListener(server, options);
    if (gate !== null) interpose(gate, server);
    server.on('request', (request, response) => {
      if (!listener.handle(request, response)) endWithin(request, requestMs);
    });
    server.maxHeadersCount = headersMax;
    server.maxConnections = connectionsMax;
    server.timeout = idleTimeoutMs;
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      // As in Java, 0.0.0.0 includes IPv6 if the machine has it.
      server.listen(isWildcardHost(address.host) ? { port: address.port } : address, () => {
        server.off('error', reject);
        server.on('error', (error) => log.warn(`${name} did not accept a connection: ${error.message}`));
        log.info(`${name} answers at ${address.host}:${listener.port}.`);
        resolve(listener);
      });
    });
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  close(): void {
    this.server.close();
    this.options.gate?.close();
    this.server.closeAllConnections();
  }

  /** Returns true if the request's body is consumed, which may take long. */
  private handle(request: IncomingMessage, response: ServerResponse): boolean {
    const target = targetOf(request);
    const { post } = this.options;
    const takesBody = request.method === 'POST' && target !== null && post?.takes(target.path) === true;
    if (takesBody) this.settle(post.answer(target, request, response), target, response);
    else this.handleWithout(request, target, response);
    return takesBody;
  }

  private handleWithout(
    request: IncomingMessage,
    target: AdminRequest | null,
    response: ServerResponse,
  ): void {
    const { method = '' } = request;
    if (method === 'TRACE') return refuse(response, 403, 'TRACE is not allowed.');
    if (method === 'OPTIONS') return void response.writeHead(200, { Allow: methods }).end();
    if (method !== 'GET' && method !== 'HEAD' && !refusedMethods.includes(method))
      return refuse(response, 501, `${method} is not supported by this server.`);
    if (method !== 'GET' && method !== 'HEAD')
      return refuse(response, 405, `${method} is not allowed here. Use ${methods}.`, { Allow: methods });
    if (bodyBytesOf(request) > bodyBytesMax)
      return refuse(response, 413, `The request body is ignored, and must be at most ${bodyBytesMax} bytes.`);
    if (target === null) return refuse(response, 400, 'The request URL is not valid.');
    this.settle(this.options.answer(target, response), target, response);
  }

  private settle(answered: Promise<void>, target: AdminRequest, response: ServerResponse): void {
    const { log, name } = this.options;
    answered.catch((error: unknown) => {
      log.warn(`${name} failed to answer ${target.path}: ${(error as Error).stack ?? String(error)}`);
      if (response.headersSent) response.destroy();
      else refuse(response, 500, 'The request failed. See the server log for details.');
    });
  }
}

/** Closes the connection if the request's unused body has not arrived within `ms`. */
function endWithin(request: IncomingMessage, ms: number): void {
  if (request.complete) return;
  const timer = setTimeout(() => request.destroy(), ms);
  request.once('close', () => clearTimeout(timer));
}

/** Passes each connection through the TLS layer before the HTTP server gets it. */
function interpose(gate: ConnectionGate, server: http.Server): void {
  const serving = server.listeners('connection') as ((socket: Socket) => void)[];
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) =>
    gate.admit(socket, (open) => serving.forEach((serve) => serve.call(server, open))),
  );
}

/** Streams a text. One that fits into a single chunk gets a Content-Length, as in Apache. */
export async function sendText(
  response: ServerResponse,
  contentType: string,
  text: Iterable<string>,
): Promise<void> {
  const pieces = inPieces(text);
  const first = pieces.next().value ?? '';
  const second = pieces.next();
  response.setHeader('Content-Type', contentType);
  if (second.done) {
    response.setHeader('Content-Length', Buffer.byteLength(first));
    return void response.end(first);
  }
  if (await sendPieces(response, joined(first, second.value, pieces))) response.end();
}

function* joined(first: string, second: string, rest: Iterable<string>): Iterable<string> {
  yield first;
  yield second;
  yield* rest;
}

/** Sends a one-line error, and closes the connection without reading more. */
export function refuse(
  response: ServerResponse,
  status: number,
  sentence: string,
  headers: Readonly<Record<string, string>> = {},
): void {
  const type = { 'Content-Type': 'text/plain; charset=utf-8', Connection: 'close' };
  response.writeHead(status, { ...type, ...headers }).end(`${sentence}\n`);
}

/** The length of a chunked body is unknown, and counts as infinite. */
function bodyBytesOf({ headers }: IncomingMessage): number {
  return headers['transfer-encoding'] !== undefined ? Infinity : Number(headers['content-length'] ?? 0);
}

/** Returns null if the URL is invalid. */
function targetOf({ url = '', headers, socket }: IncomingMessage): AdminRequest | null {
  const [whole = ''] = url.split('#', 1);
  const mark = whole.indexOf('?');
  try {
    const path = resolvedPath(mark < 0 ? whole : whole.slice(0, mark));
    const query = new URLSearchParams(mark < 0 ? '' : whole.slice(mark + 1));
    const { authorization = null, 'x-forwarded-for': forwardedFor = null } = headers;
    return path === null
      ? null
      : { path, query, authorization, forwardedFor: forwardedFor?.toString() ?? null, socket };
  } catch {
    return null;
  }
}

/** Decodes a path, and resolves `.`, `..` and `;a=b`. Returns null if it leaves the root. Throws for a bad escape. */
function resolvedPath(encoded: string): string | null {
  const names: string[] = [];
  for (const part of encoded.split('/')) {
    const name = decodeURIComponent(part.replace(/;.*$/s, ''));
    if (name === '..') {
      if (names.length <= 1) return null;
      names.pop();
    } else if (name !== '.') {
      names.push(name);
    }
  }
  return names.join('/');
}
