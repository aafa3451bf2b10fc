import type { HostPort, QuorumConfig, QuorumServer } from './contract';

/** Finds duplicate addresses in a config. Hosts are compared as written, without DNS lookups. */

const key = ({ host, port }: HostPort): string => `${host.toLowerCase()}:${port}`;

/** Wildcard and loopback addresses, which members on different machines can all use. */
const localHost = /^(0\.0\.0\.0|0:0:0:0:0:0:0:[01]|localhost|127\.\d+\.\d+\.\d+)$/i;

function peerAddresses({ addresses }: QuorumServer): HostPort[] {
  return addresses.flatMap(({ host, quorumPort, electionPort }) => [
    { host, port: quorumPort },
    { host, port: electionPort },
  ]);
}

const clientAddresses = ({ clientAddress, secureClientAddress }: QuorumServer): HostPort[] =>
  [clientAddress, secureClientAddress].filter((address) => address !== null);

/** Returns a message for each address that one server uses twice, and so could not bind. */
export function addressesUsedTwice(config: QuorumConfig): string[] {
  return [...config.servers.values()].flatMap((server) => {
    const keys = [...peerAddresses(server), ...clientAddresses(server)].map(key);
    const repeated = new Set(keys.filter((address, index) => keys.indexOf(address) < index));
    return [...repeated].map((address) => `server.${server.serverId} uses ${address} twice.`);
  });
}

/** Returns a message for each address that two servers share. */
export function addressesShared(config: QuorumConfig): string[] {
  const errors: string[] = [];
  const usedBy = new Map<string, QuorumServer>();
  for (const server of config.servers.values()) {
    const clients = clientAddresses(server).filter(({ host }) => !localHost.test(host));
    for (const address of new Set([...peerAddresses(server), ...clients].map(key))) {
      const other = usedBy.get(address);
      usedBy.set(address, server);
      if (other !== undefined)
        errors.push(`server.${other.serverId} and server.${server.serverId} both use ${address}.`);
    }
  }
  return errors;
}

export const addressConflicts = (config: QuorumConfig): string[] => [
  ...addressesUsedTwice(config),
  ...addressesShared(config),
];
