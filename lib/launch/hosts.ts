import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { formatIpRange, parseIp } from '@/lib/base/ip-range';
import { isWildcardHost } from '@/lib/base/listen-host';

/**
 * Checks the Host header against DNS rebinding. Another site can point its own name at the console's address, and then
 * read the console as its own origin. The Host header still has that site's name.
 */

const loopbackNames = ['localhost', '127.0.0.1', '::1'];

export function allowedHostNames(host: string, more: readonly string[]): ReadonlySet<string> {
  const own = isWildcardHost(host) ? [] : [host];
  return new Set([...loopbackNames, ...own, ...more].map((name) => normalize(name)));
}

/** An IPv6 address has many spellings. */
function normalize(name: string): string {
  const bare = name.toLowerCase().replace(/^\[|\]$/g, '');
  const address = bare.includes(':') ? parseIp(bare) : null;
  return address === null ? bare : formatIpRange(address);
}

/** Returns the host name of a Host header, or null if it is invalid. The port is ignored, so port forwarding works. */
function nameIn(header: string): string | null {
  if (!URL.canParse(`http://${header}`)) return null;
  const { hostname, username, password, pathname } = new URL(`http://${header}`);
  return username === '' && password === '' && pathname === '/' ? normalize(hostname) : null;
}

export function isAllowedHost(header: string | undefined, allowed: ReadonlySet<string>): boolean {
  const name = nameIn(header ?? '');
  return name !== null && allowed.has(name);
}

/** Names that only resolve in private networks, so no Internet site can have one. */
const privateNames = /\.(internal|local|lan|home|corp|intranet|private|svc|consul|test|home\.arpa)$/;

/** Approximates the registrable domain: `example.com`, `example.co.uk`. */
function siteOf(name: string): string {
  const labels = name.split('.');
  const short = labels.at(-1)!.length === 2 && (labels.at(-2)?.length ?? 0) <= 3;
  return labels.slice(short ? -3 : -2).join('.');
}

/**
 * Whether a name could be a proxy's internal name for the console, such as `zoodeck:3000`. A rebinding page whose
 * browser has a trusted address can forge X-Forwarded-Host, but its Host header still has the page's own name.
 */
export function isInnerHost(header: string | undefined, allowed: ReadonlySet<string>): boolean {
  if (header === undefined || header === '') return true;
  const name = nameIn(header);
  if (name === null) return false;
  if (allowed.has(name) || isIP(name) !== 0 || !name.includes('.') || privateNames.test(name)) return true;
  const site = siteOf(name);
  return [...allowed].some((own) => isIP(own) === 0 && siteOf(own) === site);
}

export interface HostNames {
  readonly allowed: ReadonlySet<string>;
  /** The allowed names that come from the configuration. */
  readonly named: ReadonlySet<string>;
}

export function hostNames(host: string, more: readonly string[]): HostNames {
  return { allowed: allowedHostNames(host, more), named: new Set(more.map(normalize)) };
}

/**
 * Reconstructs the Host header that the browser sent. Proxies drop or change the port, or substitute an internal name,
 * but the Origin header of a write still has both. Over HTTPS, `site` (Sec-Fetch-Site) shows whether the request is
 * same-origin. Without it, a different port or another allowed name may belong to another application.
 */
export function hostAsSent(
  host: string,
  { origin, site }: { readonly origin: string | undefined; readonly site: string | undefined },
  { allowed, named }: HostNames,
): string {
  const name = nameIn(host);
  if (origin === undefined || name === null || !URL.canParse(origin)) return host;
  const sent = new URL(origin);
  const originName = normalize(sent.hostname);
  const isOwn =
    site === 'same-origin'
      ? name === originName || allowed.has(originName)
      : name === originName
        ? new URL(`${sent.protocol}//${host}`).port === ''
        : named.has(originName) && !named.has(name);
  return isOwn ? sent.host : host;
}

const probes = ['/api/health', '/api/health/ready', '/api/metrics'];

/** Browsers add these headers to requests from scripts, and a page cannot remove them. */
const browserHeaders = [
  'accept-language',
  'cookie',
  'origin',
  'referer',
  'sec-fetch-site',
  'sec-fetch-mode',
  'sec-fetch-dest',
] as const;

function isFromBrowser(headers: IncomingHttpHeaders): boolean {
  return (
    browserHeaders.some((name) => headers[name] !== undefined) ||
    /^mozilla/i.test(headers['user-agent'] ?? '')
  );
}

/**
 * Whether a request with a disallowed host `name` is a health or metrics probe. Prometheus, Kubernetes and load
 * balancers use an address or an arbitrary internal name. A rebinding page cannot imitate that, because its browser
 * sends the page's own name and browser-only headers. `url` must not include the base path.
 */
export function isProbe(
  { method, headers }: { readonly method?: string | undefined; readonly headers: IncomingHttpHeaders },
  url: string,
  name: string,
): boolean {
  if ((method !== 'GET' && method !== 'HEAD') || !probes.includes(url.split('?')[0]!)) return false;
  return name === '' || isIP(nameIn(name) ?? '') !== 0 || !isFromBrowser(headers);
}
