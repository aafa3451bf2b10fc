import { parseIp } from './ip-range';

/** Whether the host is `0.0.0.0` or `::`, in any spelling. */
export const isWildcardHost = (host: string): boolean => parseIp(host)?.first === 0n;

/** Returns the `host` for Node's `listen`. Without one, Node listens on `::`, or on `0.0.0.0` if the machine has no IPv6. */
export const listenHost = (host: string): string | undefined =>
  isWildcardHost(host) && host.includes(':') ? undefined : host;
