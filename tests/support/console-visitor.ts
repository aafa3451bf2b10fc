/**
 * A minimal headless browser. It stores cookies as browsers do, and follows redirects between a real provider on a
 * socket and the console's routes in this process.
 */

export type Routes = Readonly<Record<string, (request: Request) => Promise<Response>>>;

interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly host: string;
  readonly path: string;
}

export class ConsoleVisitor {
  private cookies: readonly Cookie[] = [];

  /** `consoleUrl` is the console's public address; `routes` are below it. */
  constructor(
    private readonly consoleUrl: string,
    private readonly routes: Routes,
  ) {}

  /** Cookies that this browser rejects. */
  refuses: RegExp | null = null;
  /** Stops before any URL with this prefix. */
  stopsAt: string | null = null;

  /** The request that it would send to this console URL. */
  request(address: string): Request {
    return new Request(address, { headers: this.headersFor(new URL(address)) });
  }

  cookieNames(): string[] {
    return this.cookies.map(({ name }) => name);
  }

  dropCookies(pattern: RegExp): void {
    this.cookies = this.cookies.filter(({ name }) => !pattern.test(name));
  }

  private headersFor(url: URL): Record<string, string> {
    const sent = this.cookies.filter(
      ({ host, path }) => host === url.host && `${url.pathname}/`.startsWith(path.replace(/\/?$/, '/')),
    );
    const cookie = sent.map(({ name, value }) => `${name}=${value}`).join('; ');
    // The headers that Chromium sends when a provider's page redirects here.
    return { cookie, host: url.host, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate' };
  }

  private keep(url: URL, response: Response): void {
    for (const line of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
      const path = /; *path=([^;]*)/i.exec(line)?.[1] ?? '/';
      const isOver = /; *max-age=0(;|$)/i.test(line) || /expires=Thu, 01 Jan 1970/i.test(line);
      if (this.refuses?.test(name) === true) continue;
      const { host } = url;
      this.cookies = this.cookies.filter(
        (held) => held.name !== name || held.host !== host || held.path !== path,
      );
      if (!isOver) this.cookies = [...this.cookies, { name, value, host, path }];
    }
  }

  private async ask(url: URL): Promise<Response> {
    const headers = this.headersFor(url);
    if (!url.href.startsWith(`${this.consoleUrl}/`)) return fetch(url, { headers, redirect: 'manual' });
    const route = this.routes[url.href.slice(this.consoleUrl.length).replace(/[?#].*/, '')];
    return route === undefined ? new Response(null) : route(new Request(url, { headers }));
  }

  /** Follows redirects to a page, and returns its address with its text. */
  async go(address: string): Promise<{ readonly url: URL; readonly text: string }> {
    let url = new URL(address);
    for (let steps = 0; steps < 20; steps += 1) {
      if (this.stopsAt !== null && url.href.startsWith(this.stopsAt)) return { url, text: '' };
      const response = await this.ask(url);
      this.keep(url, response);
      const location = response.headers.get('location');
      if (location === null) return { url, text: await response.text() };
      url = new URL(location, url);
    }
    throw new Error(`more than 20 redirects, the last to ${url.href}`);
  }
}
