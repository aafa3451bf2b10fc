import { isIP, isIPv6 } from 'node:net';
import { longIPv6 } from '@/server/quorum/ipv6';
import type { ConfigErrors } from './errors';
import type { ServerConfig } from './server-config';

/**
 * Finds a client port that the member's own line also uses as its quorum or election port. Only a leader binds its
 * quorum port, so that mistake ends the member at some later election. It works until then, so this only warns.
 */

type Collision = 'certain' | 'possible' | 'none';

const effects = {
  quorum: {
    certain: 'This member will exit when it is elected.',
    possible: 'This member may be unable to lead.',
  },
  election: { certain: 'This member will exit.', possible: 'Elections may not reach this member.' },
} as const;

const anyIPv4 = '0.0.0.0';
const anyAddress = longIPv6('::')!;

const comparable = (host: string | null): string =>
  !host ? anyAddress : isIPv6(host) ? (longIPv6(host) ?? host) : host.toLowerCase();

/** Whether two sockets on one port exclude each other. Null means all addresses. Names are not resolved. */
export function collisionOf(one: string | null, other: string | null, platform: string): Collision {
  const hosts = [comparable(one), comparable(other)];
  if (hosts[0] === hosts[1]) return 'certain';
  // Other systems let one address be bound beside a wildcard.
  const underWildcard = platform === 'linux' ? 'certain' : 'possible';
  if (hosts.includes(anyAddress)) return underWildcard;
  if (hosts.some((host) => isIP(host) === 0)) return 'possible';
  return hosts.includes(anyIPv4) && hosts.every((host) => isIP(host) === 4) ? underWildcard : 'none';
}

export function checkOwnPorts(
  config: Pick<ServerConfig, 'ensemble' | 'clientPort' | 'clientPortAddress' | 'clientTls'>,
  faults: ConfigErrors,
): void {
  const { ensemble, clientTls } = config;
  if (ensemble === null) return;
  const { serverId, initial, quorumListenOnAllIPs, electionPortBindRetry } = ensemble;
  const mayLead = initial.voters.has(serverId) && initial.weight(serverId) > 0;
  const clientPorts = [
    ['clientPort', config.clientPortAddress, config.clientPort],
    ['secureClientPort', clientTls?.secureAddress ?? null, clientTls?.securePort],
  ] as const;
  for (const { host, quorumPort, electionPort } of initial.servers.get(serverId)?.addresses ?? [])
    for (const [key, clientHost, port] of clientPorts) {
      if (port === 0 || (port !== quorumPort && port !== electionPort)) continue;
      const collision = collisionOf(clientHost, quorumListenOnAllIPs ? null : host, process.platform);
      if (collision === 'none') continue;
      const isQuorum = port === quorumPort;
      const fact = `server.${serverId} uses ${port} as its ${isQuorum ? 'quorum' : 'election'} port, but that is also its ${key}.`;
      const advice = `The two ports after the host are only for traffic between members, as in host:2888:3888. Change the line in every member's file.`;
      const isFatal = collision === 'certain' && (isQuorum ? mayLead : electionPortBindRetry > 0);
      faults.warn(
        `${fact} ${effects[isQuorum ? 'quorum' : 'election'][isFatal ? 'certain' : 'possible']} ${advice}`,
      );
    }
}
