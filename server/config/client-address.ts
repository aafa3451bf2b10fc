import { isIP, isIPv6 } from 'node:net';
import type { HostPort } from '@/server/quorum/contract';
import { longIPv6 } from '@/server/quorum/ipv6';
import type { ConfigErrors } from './errors';

/** A client port can be set in zoo.cfg, in the server's own line, or in both, which must then agree. */

export interface GivenAddress {
  /** Null means all addresses. */
  readonly host: string | null;
  readonly port: number;
}

const isWildcard = (host: string | null): boolean =>
  host === null || /^(0\.0\.0\.0|::|0:0:0:0:0:0:0:0)$/.test(host);

const comparable = (host: string): string => (isIPv6(host) ? longIPv6(host)! : host.toLowerCase());

/** Names are not resolved here, so a name and an IP address never count as different. */
function isOtherHost(given: string | null, fromLine: string): boolean {
  if (given === null || isWildcard(given) || comparable(given) === comparable(fromLine)) return false;
  return (isIP(given) === 0) === (isIP(fromLine) === 0);
}

/** Merges `key` from zoo.cfg with the server's own line (Apache's setupClientPort). Returns null if neither sets it. */
export function agreedAddress(
  key: 'clientPort' | 'secureClientPort',
  given: GivenAddress | null,
  fromLine: HostPort | null,
  faults: ConfigErrors,
): GivenAddress | null {
  if (fromLine === null) return given;
  const { host, port } = fromLine;
  if (given !== null && (given.port !== port || isOtherHost(given.host, host)))
    faults.add(
      `${key} says ${given.host ?? '0.0.0.0'}:${given.port}, but the line of this server says ${host}:${port}; remove one of them.`,
    );
  return { host: isWildcard(host) ? null : host, port };
}
