import { type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { encodingHeader, pageHeader, subPathHeader, type ConsoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { isApiUrl, resolveAddress } from './addresses';
import { builtBasePath } from './built-base-path.ts';
import {
  applyForwardedHeaders,
  checkLoginHeaders,
  normalizeRequestTarget,
  trustedAddresses,
  withoutPrefix,
  type Forwarded,
} from './forwarded';
import { contentSecurityPolicy, fixedHeaders, newNonce } from './headers';
import { hostAsSent, hostNames, isAllowedHost, isInnerHost, isProbe, type HostNames } from './hosts';
import { createHttpServer } from './http-server';
import { startNext, type NextApp } from './next-app';
import { refuse } from './refuse';
import { encodingOf, headerWithPrefix, rewriteResponse } from './rewrite';
import { loadServices } from './route-loader';
import type { Admitted, StartProgress } from './start-progress';
import { StaticFiles } from './static-files';

/**
 * The console's HTTP server. Next runs behind a plain Node server in this process, so that sessions, probes and samples
 * live as long as the console. This file filters requests and sets the headers of every response.
 */

type Responder = (
  request: IncomingMessage,
  response: ServerResponse,
  admitted: Admitted,
) => Promise<void> | void;

export class ConsoleServer {
  private names: HostNames;
  private readonly trusts: ReturnType<typeof trustedAddresses>;
  private readonly http = createHttpServer((request, response) => {
    this.admit(request, response).catch((error: unknown) => {
      this.host.log.error({ event: 'requestFailed', err: error }, 'request failed outside its route');
      if (!response.headersSent) response.writeHead(500);
      response.end();
    });
  });
  private handler: Responder | null = null;
  private app: NextApp | null = null;

  constructor(
    private readonly host: ConsoleHost,
    private readonly dev: boolean,
  ) {
    const { settings } = host;
    this.names = hostNames(settings.host, settings.allowedHosts);
    onSettingsChange(() => (this.names = hostNames(settings.host, host.settings.allowedHosts)));
    this.trusts = trustedAddresses(settings.trustedProxies);
  }

  /** Listens before the console is built. The port stays open when `serve` takes over. */
  showProgress(progress: StartProgress): Promise<void> {
    return this.listen((request, response, admitted) => progress.answer(request, response, admitted));
  }

  /** Prepares Next at once, and serves the console when `mayServe` resolves. `root` is the folder that Next runs in. */
  async serve(root: string, mayServe: Promise<unknown>): Promise<void> {
    const { host, dev } = this;
    const app = await startNext(root, dev, host.settings);
    // In development, instrumentation.ts prepares the services.
    const services = dev ? null : await loadServices(app);
    const prepared = services?.prepareServices();
    // Each request reports a failure.
    prepared?.catch(() => undefined);
    await mayServe;
    // Only hot reloading in development uses WebSockets. Without a listener, Node ignores upgrade requests.
    if (dev) {
      const upgrade = app.getUpgradeHandler();
      this.http.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
        if (isAllowedHost(request.headers.host, this.names.allowed)) void upgrade(request, socket, head);
        else socket.destroy();
      });
    }
    const handler = nextHandler(app, root, dev, host.settings.basePath);
    await this.listen(async (...request) => {
      await prepared;
      await handler(...request);
    });
    this.app = app;
  }

  /** Stops accepting connections, runs the stop hooks, gives pending responses a second, and then closes the rest. */
  async stop(): Promise<void> {
    const { http, host } = this;
    if (!http.server.listening) return;
    const closed = http.close();
    await host.stopHooks.run();
    const timer = setTimeout(() => http.server.closeAllConnections(), 1_000);
    await closed;
    clearTimeout(timer);
    await this.app?.close();
  }

  private async listen(handler: Responder): Promise<void> {
    this.handler = handler;
    const { host, port } = this.host.settings;
    if (!this.http.server.listening) await this.http.listen(host, port);
  }

  /** Resolves the client's address and the base path, and rejects unknown host names. */
  private async admit(request: IncomingMessage, response: ServerResponse): Promise<void> {
    normalizeRequestTarget(request);
    // Node keeps only the first one, and a proxy may have put its own before the client's.
    if (request.headers.authorization !== undefined)
      request.headers.authorization = [...new Set(request.headersDistinct.authorization)].join(', ');
    let forwarded: Forwarded;
    try {
      forwarded = applyForwardedHeaders(request, this.trusts, this.host.settings.basePath);
      checkLoginHeaders(request, this.host.settings);
    } catch (error) {
      if (error instanceof RangeError) return refuse(response, 'BAD_REQUEST', error.message);
      throw error;
    }
    const { prefix } = forwarded;
    const url = withoutPrefix(request.url ?? '/', prefix);
    const foreign = foreignHost(request, url, forwarded, this.names);
    if (foreign !== null) return refuseHost(foreign, response);
    const nonce = newNonce();
    setSecurityHeaders(request, response, contentSecurityPolicy(nonce, this.dev));
    await this.handler?.(request, response, { url, prefix, nonce });
  }
}

/** Rewrites each URL to the base path that Next was built with. */
function nextHandler(app: NextApp, root: string, dev: boolean, basePath: string): Responder {
  const handle = app.getRequestHandler();
  const built = dev ? basePath : builtBasePath;
  const files = dev ? null : new StaticFiles(root);
  return async (request, response, admitted) => {
    const { prefix } = admitted;
    const url = resolveAddress(response, admitted);
    if (url === null) return;
    if ((await files?.serve(request, response, url, prefix)) === true) return;
    if (!dev && !isApiUrl(url)) {
      rewriteResponse(response, prefix, encodingOf(request.headers['accept-encoding']));
      // Rewriting needs the whole, uncompressed response. It is compressed afterwards.
      delete request.headers['accept-encoding'];
      delete request.headers.range;
    }
    adjustHeaders(response, prefix);
    request.headers[subPathHeader] = prefix;
    request.headers[pageHeader] = url;
    request.url = built + (/^\/(\?|$)/.test(url) && built !== '' ? url.slice(1) : url);
    await handle(request, response);
  };
}

/** Keeps a route's own encoding, and corrects Next's redirects also for routes, whose bodies are not rewritten. */
function adjustHeaders(response: ServerResponse, prefix: string): void {
  const setHeader = response.setHeader.bind(response);
  response.setHeader = (name, value) =>
    setHeader(
      name === encodingHeader ? 'content-encoding' : name,
      /^(location|refresh)$/i.test(name) ? headerWithPrefix(value, prefix) : value,
    );
}

/** Returns the host name that is not allowed, or null. Also restores the Host header that the browser sent. */
function foreignHost(
  request: IncomingMessage,
  url: string,
  { innerHosts }: Forwarded,
  names: HostNames,
): string | null {
  const { headers } = request;
  if (headers.host !== undefined) {
    headers.host = hostAsSent(
      headers.host,
      { origin: headers.origin, site: headers['sec-fetch-site'] },
      names,
    );
  }
  const { host = '' } = headers;
  const foreign =
    innerHosts.find((name) => !isInnerHost(name, names.allowed)) ??
    (isAllowedHost(host, names.allowed) ? null : host);
  return foreign === null || isProbe(request, url, foreign) ? null : foreign;
}

/** Sets the security headers, and overrides any policy headers from the client. */
function setSecurityHeaders(request: IncomingMessage, response: ServerResponse, policy: string): void {
  // Next reads the nonce for its own script elements from this request header.
  request.headers['content-security-policy'] = policy;
  delete request.headers['content-security-policy-report-only'];
  response.setHeader('content-security-policy', policy);
  for (const [name, value] of Object.entries(fixedHeaders)) response.setHeader(name, value);
}

function refuseHost(name: string, response: ServerResponse): void {
  const message =
    `This console does not answer to the host name "${name.slice(0, 200)}". ` +
    'If it should, start it with that name in ZOODECK_ALLOWED_HOSTS.';
  refuse(response, 'BAD_ORIGIN', message, 421);
}
