import { longIPv6 } from './ipv6';
import type { HostPort, LearnerType, QuorumAddress, QuorumServer, ServerId } from './contract';
import { typoHints } from './typos';

/**
 * One server's line, as in zoo.cfg and in the text members exchange (Apache's QuorumPeer.QuorumServer):
 * `host:quorumPort:electionPort[:role][|host:quorumPort:electionPort…][;[[host:]clientPort][;[host:]secureClientPort]]`.
 */

/** Host (IPv6 in brackets), quorum port, election port, and an optional role. */
const addressPattern = /^(\[[^\]]+\]|[^:[\]\s]+):(\d+):(\d+)(?::([^:]*))?$/;
const clientPattern = /^(?:(\[[^\]]+\]|[^:[\]\s]+):)?(\d+)$/;
const form = 'host:quorumPort:electionPort[:role][;[host:]clientPort][;[host:]secureClientPort]';

interface Address {
  readonly address: QuorumAddress;
  readonly type: LearnerType | null;
}

/** Returns an error message if the line is invalid. */
export function parseServer(serverId: ServerId, value: string): QuorumServer | string {
  const invalid = (reason: string): string => `server.${serverId}=${value}: ${reason}.${typoHints(value)}`;
  const [quorum = '', client = '', secureClient = '', ...more] = value.split(';').map((part) => part.trim());
  if (more.some((part) => part !== '')) return invalid(`it has more than two ";", the form is ${form}`);
  const read: Address[] = [];
  for (const part of quorum.split('|')) {
    const address = parseAddress(part.trim());
    if (typeof address === 'string') return invalid(address);
    read.push(address);
  }
  const types = new Set(read.flatMap(({ type }) => (type === null ? [] : [type])));
  if (types.size > 1) return invalid('its addresses have different roles');
  const clientAddress = parseClient(client);
  if (typeof clientAddress === 'string') return invalid(clientAddress);
  const secureClientAddress = parseClient(secureClient);
  if (typeof secureClientAddress === 'string') return invalid(secureClientAddress);
  const addresses = read.map(({ address }) => address).sort(byHost);
  return { serverId, addresses, type: [...types][0] ?? 'participant', clientAddress, secureClientAddress };
}

/** The order in which Apache writes them. */
function byHost(left: QuorumAddress, right: QuorumAddress): number {
  if (left.host !== right.host) return left.host < right.host ? -1 : 1;
  return left.quorumPort - right.quorumPort;
}

function parseAddress(part: string): Address | string {
  const match = addressPattern.exec(part);
  const host = match === null ? null : bareHost(match[1]!);
  if (match === null || host === null) return `"${part}" does not have the form ${form}`;
  const quorumPort = Number(match[2]);
  const electionPort = Number(match[3]);
  for (const port of [quorumPort, electionPort])
    if (port > 65_535) return `port ${port} is above the maximum of 65535`;
  if (quorumPort === electionPort)
    return `quorum and election port are both ${quorumPort}, they must be different`;
  const role = match[4]?.toLowerCase();
  if (role !== undefined && role !== 'participant' && role !== 'observer')
    return `"${match[4]}" is not a valid role; use participant or observer`;
  return { address: { host, quorumPort, electionPort }, type: role ?? null };
}

/** Returns null if the text is empty, or an error message if it is invalid. */
function parseClient(text: string): HostPort | string | null {
  if (text === '') return null;
  const match = clientPattern.exec(text);
  if (match === null) return `"${text}" is not a valid client address; the form is ${form}`;
  const port = Number(match[2]);
  if (port > 65_535) return `client port ${port} is above the maximum of 65535`;
  const host = match[1] === undefined ? '0.0.0.0' : bareHost(match[1]);
  return host === null ? `"${text}" is not a valid client address; the form is ${form}` : { host, port };
}

/** Converts a bracketed IPv6 address to Java's long form. */
function bareHost(text: string): string | null {
  return text.startsWith('[') ? longIPv6(text.slice(1, -1)) : text;
}

function shownHost(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

const clientPart = (address: HostPort | null): string =>
  address === null ? '' : `${shownHost(address.host)}:${address.port}`;

export function formatServer(server: QuorumServer): string {
  const { addresses, type, clientAddress, secureClientAddress } = server;
  const quorum = addresses
    .map(({ host, quorumPort, electionPort }) => `${shownHost(host)}:${quorumPort}:${electionPort}`)
    .join('|');
  const clients = [clientAddress, secureClientAddress].map((address) => `;${clientPart(address)}`).join('');
  return `${quorum}:${type}${clients.replace(/;+$/, '')}`;
}
