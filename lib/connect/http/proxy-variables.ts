import { narrowestMatch, parseIp, parseIpRange } from '@/lib/base/ip-range';
import { ProxyError } from './proxy-error';

/** Chooses the proxy for a URL from HTTP_PROXY, HTTPS_PROXY and NO_PROXY. */

type Variables = Readonly<Record<string, string | undefined>>;

const schemes = ['http:', 'https:', 'socks:', 'socks5:'];

const bare = (host: string): string => host.toLowerCase().replace(/[[\]]|\.$/g, '');

/** As in curl and Go, a name is not resolved, so a block matches only a URL with an address. */
function exempts(entry: string, { hostname, port, protocol }: URL): boolean {
  const [, pattern = entry, onlyPort] = /^(\[.*\]|[^:]+):(\d+)$/.exec(entry) ?? [];
  const ownPort = Number(port || (protocol === 'https:' ? 443 : 80));
  if (onlyPort !== undefined && Number(onlyPort) !== ownPort) return false;
  const host = bare(hostname);
  const block = parseIpRange(bare(pattern));
  if (block === null)
    return pattern === '*' || `.${host}`.endsWith(`.${bare(pattern).replace(/^\*?\./, '')}`);
  const address = parseIp(host);
  return address !== null && narrowestMatch([[block, true]])(address) !== null;
}

/** Returns null for a direct connection. Throws a `ProxyError` if the variable is invalid. */
export function proxyFor(target: URL, env: Variables = process.env): URL | null {
  const valueOf = (name: string): string => (env[name.toLowerCase()] ?? env[name] ?? '').trim();
  const name = target.protocol === 'https:' && valueOf('HTTPS_PROXY') !== '' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const value = valueOf(name);
  const exceptions = valueOf('NO_PROXY').match(/[^,\s]+/g) ?? [];
  if (value === '' || exceptions.some((entry) => exempts(entry, target))) return null;
  const text = value.includes('://') ? value : `http://${value}`;
  const proxy = URL.canParse(text) ? new URL(text) : null;
  // After an unescaped slash in a password, the start of that password would be shown as the port.
  if (proxy === null || !schemes.includes(proxy.protocol) || /:\/\/.*[/\\?#].*@/.test(text))
    throw new ProxyError('proxyFailed', name, 'ERR_INVALID_URL');
  return proxy;
}

export const isSocks = (proxy: URL): boolean => proxy.protocol.startsWith('socks');

/** Whether the proxy gets the request itself, instead of opening a tunnel. */
export const forwards = (proxy: URL, target: URL): boolean => target.protocol === 'http:' && !isSocks(proxy);
