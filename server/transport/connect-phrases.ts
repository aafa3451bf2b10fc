import { isIP } from 'node:net';
import type { Address } from './transport';

/** The words with which Apache's log describes a connection to another member. Operators search for them. */

/** A stranger can advertise any host, which must not look like more text of the line. */
export function javaAddress({ host, port }: Address): string {
  if (isIP(host) === 0) return `${host.replace(/\s/g, '?')}:${port}`;
  return isIP(host) === 6 ? `/[${host}]:${port}` : `/${host}:${port}`;
}

/** A reason of `PeerTransport.connect`, and Java's exception for it. The first match wins. */
const exceptions: readonly (readonly [RegExp, string])[] = [
  [/^(the TLS handshake|its certificate|it closed the connection during the TLS)/, 'SSLHandshakeException'],
  [/^getaddrinfo /, 'UnknownHostException: Failed to resolve address'],
  [/^no answer /, 'SocketTimeoutException: Connect timed out'],
  [/^connect ECONNREFUSED/, 'ConnectException: Connection refused'],
  [/^connect ETIMEDOUT/, 'ConnectException: Connection timed out'],
  [/^connect EHOSTUNREACH/, 'NoRouteToHostException: No route to host'],
  [/^connect ENETUNREACH/, 'SocketException: Network is unreachable'],
  [/^connect E[MN]FILE/, 'SocketException: Too many open files'],
];

export function connectException(reason: string): string {
  const exception = exceptions.find(([pattern]) => pattern.test(reason))?.[1] ?? 'IOException';
  const host = /^getaddrinfo \w+ (\S+)/.exec(reason)?.[1];
  return host === undefined ? exception : `${exception}: ${host}`;
}

const bindErrors: Readonly<Record<string, string>> = {
  EADDRINUSE: 'BindException: Address already in use',
  EADDRNOTAVAIL: 'BindException: Cannot assign requested address',
  EACCES: 'BindException: Permission denied',
  ENOTFOUND: 'SocketException: Unresolved address',
  EAI_AGAIN: 'SocketException: Unresolved address',
};

/** Returns null unless the system refused to listen at an address. */
export function bindException(error: unknown): string | null {
  const { code = '', syscall } = error as NodeJS.ErrnoException;
  return syscall === 'listen' || syscall === 'getaddrinfo' ? (bindErrors[code] ?? null) : null;
}

export const saslFailed = 'Failed to authenticate using SASL: SaslException.';
