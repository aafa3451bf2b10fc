import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { clock } from '@/lib/config/clock';
import { encodingHeader } from '@/lib/config/host';
import type { RouteHandler } from '@/lib/services/http';
import { root } from '../project-files.ts';

/** Serves the routes of `app/api` from this process, without a build. */

const folder = path.join(root, 'app/api');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => path.basename(file) === 'route.ts')
  // A fixed name goes before a parameter in the same place.
  .sort((one, other) => one.split('[').length - other.split('[').length);
// On a busy machine, compiling a route at its first request would take longer than a page waits for it.
const routes = await Promise.all(
  files.map(async (file) => ({
    pattern: new RegExp(`^/api/${path.dirname(file).replace(/\[(\w+)\]/g, '(?<$1>[^/]+)')}$`),
    handlers: (await import(path.join(folder, file))) as Record<string, RouteHandler>,
  })),
);

async function answer(request: IncomingMessage, signal: AbortSignal): Promise<Response> {
  const url = new URL(request.url!, `http://${request.headers.host}`);
  const route = routes.find(({ pattern }) => pattern.test(url.pathname));
  if (route === undefined) return new Response(null, { status: 404 });
  const groups = Object.entries(route.pattern.exec(url.pathname)?.groups ?? {});
  const params = Object.fromEntries(groups.map(([name, value]) => [name, decodeURIComponent(value)]));
  const { method = 'GET' } = request;
  const bytes = await buffer(request);
  const body = bytes.length === 0 ? undefined : new Uint8Array(bytes);
  const headers = request.headers as Record<string, string>;
  return route.handlers[method]!(new Request(url, { method, headers, body, signal }), {
    params: Promise.resolve(params),
  });
}

async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  try {
    const { status, headers, body } = await answer(request, closed.signal);
    // Pages take the time from this header, and a test may have moved the console's clock.
    response.setHeader('date', new Date(clock.now()).toUTCString());
    // The console's HTTP server renames this header too.
    if (headers.has(encodingHeader)) response.setHeader('content-encoding', headers.get(encodingHeader)!);
    response.writeHead(status, Object.fromEntries(headers));
    const reader = body?.getReader();
    const cancel = () => void reader?.cancel().catch(() => undefined);
    if (closed.signal.aborted) cancel();
    closed.signal.addEventListener('abort', cancel);
    for (let part = await reader?.read(); part?.done === false; part = await reader?.read())
      response.write(part.value);
    response.end();
  } catch (error) {
    // The test has ended while its page was loading.
    if (!closed.signal.aborted) throw error;
  }
}

export interface RouteServer {
  readonly url: string;
  stop(): Promise<void>;
}

export async function startRouteServer(): Promise<RouteServer> {
  const running = new Set<Promise<void>>();
  const server = createServer((request, response) => {
    const served = serve(request, response).finally(() => running.delete(served));
    running.add(served);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async stop() {
      server.close();
      server.closeAllConnections();
      // A route must not outlive the services that it uses.
      await Promise.all(running);
    },
  };
}
