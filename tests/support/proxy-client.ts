import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import type { Readable } from 'node:stream';
import { caPem } from './tls-certificates';
import { proxyLogin } from './web-proxy';

/** Sends browser-like requests without a browser, from a different address than the proxy's. */

/** On Linux, all of 127.0.0.0/8 is loopback. */
export const clientAddress = '127.0.0.2';
export const siteName = 'zk.example.com';

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export interface ProxyClient {
  /** The page's own origin. */
  readonly origin: string;
  open(method: string, url: string, options?: RequestOptions): Promise<IncomingMessage>;
  ask(method: string, url: string, options?: RequestOptions): Promise<Answer>;
  stop(): void;
}

interface RequestOptions {
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Streamed as a file instead of `body`. */
  readonly file?: Readable;
  readonly headers?: Readonly<Record<string, string>>;
}

/** `login` is for the proxy's own login. */
export function proxyClient(port: number, login: string | null = proxyLogin): ProxyClient {
  const agent = new Agent({
    keepAlive: true,
    ca: caPem,
    servername: 'localhost',
    localAddress: clientAddress,
  });
  const host = `${siteName}:${port}`;
  const origin = `https://${host}`;
  const open: ProxyClient['open'] = (method, path, { body, file, headers = {} } = {}) => {
    const text = body === undefined ? undefined : JSON.stringify(body);
    return new Promise((resolve, reject) => {
      const own = {
        ...(method === 'GET' ? {} : { origin }),
        ...(text === undefined
          ? {}
          : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) }),
        ...(file === undefined ? {} : { 'content-type': 'application/octet-stream' }),
      };
      const sent = request(
        {
          agent,
          method,
          path,
          port,
          host: '127.0.0.1',
          auth: login,
          headers: { host, ...own, ...headers },
        },
        resolve,
      ).once('error', reject);
      if (file === undefined) sent.end(text);
      else file.pipe(sent);
    });
  };
  return {
    origin,
    open,
    async ask(method, url, options) {
      const response = await open(method, url, options);
      const chunks: Buffer[] = [];
      for await (const chunk of response) chunks.push(chunk as Buffer);
      const text = Buffer.concat(chunks).toString('utf8');
      return { status: response.statusCode ?? 0, headers: response.headers, text };
    },
    stop: () => agent.destroy(),
  };
}
