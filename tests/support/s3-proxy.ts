import { once } from 'node:events';
import {
  createServer,
  request as httpRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** An HTTP proxy in front of a real S3 server, which can inject a fault into any request. */

interface ServerReply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface ProxiedRequest {
  /** Such as `sts`, `list` or `part`. */
  readonly action: string;
  /** The same for each attempt. */
  readonly id: string;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Reads the request's body. */
  readonly body: () => Promise<Buffer>;
  /** Lets the real server carry out the request. */
  readonly forward: () => Promise<ServerReply>;
}

export type Fault = (call: ProxiedRequest) => Promise<unknown>;

const errorReply = (status: number, code: string, message = ''): ServerReply => ({
  status,
  headers: { 'content-type': 'application/xml' },
  body: Buffer.from(
    `<?xml version="1.0"?>\n <Error><Code>${code}</Code><Message>${message}</Message></Error>`,
  ),
});

const reply = ({ response }: ProxiedRequest, { status, headers, body }: ServerReply) =>
  response.writeHead(status, headers).end(body);

/** Like real servers, it quotes credentials in its message. */
export const refuse =
  (status: number, code: string): Fault =>
  async (call) => {
    const quoted = call.action === 'sts' ? String(await call.body()) : JSON.stringify(call.request.headers);
    await call.body();
    reply(call, errorReply(status, code, quoted));
  };

const page =
  (status: number): Fault =>
  async (call) => {
    await call.body();
    reply(call, {
      status,
      headers: { 'content-type': 'text/html' },
      body: Buffer.from('<html>Maintenance</html>'),
    });
  };

const afterwards =
  (fault: Fault): Fault =>
  (call) =>
    call.forward().then(() => fault(call));
const reset: Fault = ({ request }) => Promise.resolve(request.socket.resetAndDestroy());

/** Sends half of the reply's body. A reply without a body is not sent at all. */
const halfReply =
  (then: (response: ServerResponse) => void, hasLength = true): Fault =>
  async ({ forward, response }) => {
    const { status, headers, body } = await forward();
    if (body.length === 0) return then(response);
    const { 'content-length': _, ...rest } = headers;
    response.writeHead(status, hasLength ? { ...rest, 'content-length': body.length } : rest);
    response.write(body.subarray(0, body.length >> 1), () => then(response));
  };

export const stalls: Readonly<Record<string, Fault>> = {
  'a request that is not read': () => Promise.resolve(),
  'no reply': ({ forward }) => forward(),
  'a stalled body': halfReply(() => undefined),
};

export const transientFaults: Readonly<Record<string, Fault>> = {
  ...stalls,
  '500 InternalError': refuse(500, 'InternalError'),
  '503 SlowDown': refuse(503, 'SlowDown'),
  '400 RequestTimeout': refuse(400, 'RequestTimeout'),
  '400 ExpiredToken': refuse(400, 'ExpiredToken'),
  '429 of a proxy': page(429),
  '504 of a proxy, after the work is done': afterwards(page(504)),
  'an error inside a 200': refuse(200, 'InternalError'),
  'a reset': reset,
  'a lost reply': afterwards(reset),
  'a cut body': halfReply((response) => response.destroy()),
  'a short body that ends cleanly': halfReply(
    (response) => (response.headersSent ? response.end() : response.destroy()),
    false,
  ),
};

function actionOf(method: string, { pathname, searchParams: query }: URL): string {
  if (pathname === '/') return 'sts';
  if (query.has('uploads')) return method === 'GET' ? 'uploads' : 'create';
  if (query.has('uploadId')) return { PUT: 'part', POST: 'complete' }[method] ?? 'abort';
  return query.has('list-type') ? 'list' : method.toLowerCase();
}

export interface S3Proxy {
  readonly url: string;
  /** The action of each request so far. */
  readonly actions: string[];
  stop(): void;
}

export async function startS3Proxy(
  port: number,
  faultFor: (call: ProxiedRequest) => Fault | undefined | Promise<Fault | undefined>,
): Promise<S3Proxy> {
  const actions: string[] = [];
  const completed = new Set<string>();
  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url: path = '', headers } = request;
    const action = actionOf(method, new URL(path, 'http://127.0.0.1'));
    let read: Promise<Buffer> | undefined;
    const body = () => (read ??= buffer(request));
    const forward = async (): Promise<ServerReply> => {
      const sent = await body();
      // SeaweedFS accepts the repeat, but MinIO does not.
      if (action === 'complete' && completed.has(path)) return errorReply(404, 'NoSuchUpload');
      const outgoing = httpRequest({ host: '127.0.0.1', port, method, path, headers, agent: false });
      // The server may reset the connection after its reply.
      outgoing.on('error', () => undefined);
      const [incoming] = (await once(outgoing.end(sent), 'response')) as [IncomingMessage];
      if (action === 'complete') completed.add(path);
      const { 'transfer-encoding': _, ...rest } = incoming.headers;
      return { status: incoming.statusCode!, headers: rest, body: await buffer(incoming) };
    };
    const call = { action, id: `${method} ${path} ${headers.range}`, request, response, body, forward };
    actions.push(action);
    const fault = await faultFor(call);
    if (fault === undefined) reply(call, await forward());
    else await fault(call);
  };
  const server = createServer(
    (request, response) => void handle(request, response).catch(() => response.destroy()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, actions, stop: () => server.close().closeAllConnections() };
}
