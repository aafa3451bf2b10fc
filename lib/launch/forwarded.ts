import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { BlockList, isIP } from 'node:net';
import { notUtf8Message, textOfHeader } from '@/lib/access/header-text';
import { parseBasePath } from '@/lib/config/base-path';
import { remoteAddressHeader, trustedProxyHeader } from '@/lib/config/host';
import type { ConsoleSettings } from '@/lib/config/settings';

/**
 * Handles the headers of trusted proxies: the base path (X-Forwarded-Prefix), the host name (X-Forwarded-Host) and the
 * client (X-Forwarded-For). Proxies that follow RFC 7239 put the last two into the Forwarded header.
 */

export type TrustsAddress = (address: string) => boolean;

/** `entries` are validated addresses and blocks such as `10.0.0.0/8`. */
export function trustedAddresses(entries: readonly string[]): TrustsAddress {
  const list = new BlockList();
  for (const entry of entries) {
    const [address = '', bits] = entry.split('/');
    const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
    if (bits === undefined) list.addAddress(address, family);
    else list.addSubnet(address, Number(bits), family);
  }
  return (text) => {
    const address = unmapped(text);
    const version = isIP(address);
    return version !== 0 && list.check(address, version === 6 ? 'ipv6' : 'ipv4');
  };
}

/** Unwraps an IPv4-mapped IPv6 address, as dual-stack sockets report it. */
function unmapped(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

export interface Forwarded {
  /** The base path of the response: `configured`, unless a trusted proxy sets another. */
  readonly prefix: string;
  /** The host names that proxies used for the console, other than the browser's. */
  readonly innerHosts: readonly string[];
}

/**
 * Writes the client's address and the host name into the request's headers. Throws a RangeError if a trusted proxy
 * sends an invalid prefix.
 */
export function applyForwardedHeaders(
  request: IncomingMessage,
  trusts: TrustsAddress,
  configured: string,
): Forwarded {
  const { headers } = request;
  const remote = request.socket.remoteAddress ?? '';
  const trusted = trusts(remote);
  const [forwardedPrefix] = trusted ? listOf(headers['x-forwarded-prefix']) : [];
  const hops = trusted ? hopsOf(headers) : { hosts: [], clients: [] };
  const [host, ...passed] = hops.hosts;
  const innerHosts = host === undefined || headers.host === undefined ? passed : [...passed, headers.host];
  if (host !== undefined) headers.host = host;
  headers[remoteAddressHeader] = trusted ? clientOf(hops.clients, trusts, remote) : unmapped(remote);
  delete headers[trustedProxyHeader];
  if (trusted) headers[trustedProxyHeader] = '1';
  // Remove the headers, so that later code cannot interpret them differently.
  for (const name of ['x-forwarded-prefix', 'x-forwarded-host', 'x-forwarded-for', 'forwarded'])
    delete headers[name];
  if (forwardedPrefix === undefined) return { prefix: configured, innerHosts };
  const parsed = parseBasePath(forwardedPrefix);
  if (parsed.fault === null) return { prefix: parsed.path, innerHosts };
  throw new RangeError(`X-Forwarded-Prefix "${forwardedPrefix.slice(0, 200)}" ${parsed.fault}.`);
}

/** Throws a RangeError if a trusted proxy's login is not UTF-8. A page would otherwise only ask the user to log in. */
export function checkLoginHeaders({ headers }: IncomingMessage, { access }: ConsoleSettings): void {
  const proxy = access.login?.proxy ?? null;
  if (proxy === null || headers[trustedProxyHeader] === undefined) return;
  for (const name of [proxy.userHeader, proxy.groupsHeader])
    if (name !== null && textOfHeader(String(headers[name.toLowerCase()] ?? '')) === null)
      throw new RangeError(notUtf8Message(name));
}

interface Hops {
  readonly hosts: readonly string[];
  readonly clients: readonly string[];
}

/** X-Forwarded headers win, because a proxy that sets them passes on a client's Forwarded header unchanged. */
function hopsOf(headers: IncomingHttpHeaders): Hops {
  const hosts = listOf(headers['x-forwarded-host']);
  const clients = listOf(headers['x-forwarded-for']);
  if (hosts.length + clients.length > 0 || headers.forwarded === undefined) return { hosts, clients };
  const elements = (headers.forwarded.match(/(?:"(?:[^"\\]|\\.)*"|[^,])+/g) ?? []).map(valuesOf);
  return {
    hosts: elements.flatMap(({ host }) => host ?? []),
    // An element without `for` hides its client.
    clients: elements.map((element) => element.for ?? 'unknown'),
  };
}

/** `for="[2001:db8::1]:4711";host=zk.example.com` */
function valuesOf(element: string): Readonly<Record<string, string | undefined>> {
  const pairs = element.matchAll(/([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s";]*))/g);
  return Object.fromEntries(
    [...pairs].map(([, name, quoted, token]) => [
      name!.toLowerCase(),
      quoted?.replace(/\\(.)/g, '$1') ?? token,
    ]),
  );
}

/** Each proxy appends its value, so the first comes from the proxy nearest to the browser. */
function listOf(value: string | readonly string[] | undefined): readonly string[] {
  const text = typeof value === 'string' ? value : (value?.join(',') ?? '');
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

/**
 * Returns the last untrusted address, because anyone could have forged the ones before it. If all are trusted, returns
 * the first. If one is hidden, returns the proxy that hid it.
 */
function clientOf(hops: readonly string[], trusts: TrustsAddress, remote: string): string {
  let client = unmapped(remote);
  for (const hop of hops.toReversed()) {
    const address = addressIn(hop);
    if (address === null) return client;
    client = address;
    if (!trusts(address)) return client;
  }
  return client;
}

/** Some proxies add the port: `192.0.2.1:4711`, `[2001:db8::1]:4711`. */
function addressIn(hop: string): string | null {
  const bare = /^\[([^\]]+)\](?::\d+)?$/.exec(hop)?.[1] ?? /^([\d.]+):\d+$/.exec(hop)?.[1] ?? hop;
  return isIP(bare) === 0 ? null : unmapped(bare);
}

/** Handles an absolute URL as the request target. Its host overrides the Host header (RFC 9112). */
export function normalizeRequestTarget(request: IncomingMessage): void {
  const [, host, rest = ''] = /^https?:\/\/([^/?#]+)(.*)$/i.exec(request.url ?? '') ?? [];
  if (host === undefined) return;
  request.headers.host = host;
  request.url = rest.startsWith('/') ? rest : `/${rest}`;
}

/** Removes the base path from a URL, unless a proxy has already removed it. */
export function withoutPrefix(url: string, prefix: string): string {
  if (prefix === '' || !url.startsWith(prefix)) return url;
  const rest = url.slice(prefix.length);
  if (rest === '') return '/';
  if (rest.startsWith('/')) return rest;
  return rest.startsWith('?') ? `/${rest}` : url;
}
