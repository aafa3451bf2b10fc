import { isIP } from 'node:net';

/** The options with which TLS verifies a host name or an IP address. Node throws if `servername` is an address. */
export function tlsName(name: string): { host: string; servername?: string } {
  const host = name.replace(/^\[|\]$/g, '');
  return isIP(host) === 0 ? { host, servername: host } : { host };
}
