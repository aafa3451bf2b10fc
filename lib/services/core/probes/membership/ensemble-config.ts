import type { Member } from '@/lib/base/connection-string';

/**
 * Parses `/zookeeper/config`: servers with roles and addresses, groups, weights and version. Every server since 3.5 has
 * this znode, even if reconfiguration is disabled. Malformed lines are skipped.
 */
export interface EnsembleServer {
  /** N of `server.N`. */
  readonly id: string;
  readonly role: 'participant' | 'observer';
  /** The hosts that peers dial. */
  readonly quorumHosts: readonly string[];
  /** The addresses on which it accepts learners while it is leader. */
  readonly quorumAddresses: readonly Member[];
  /** The client address, or null if the line has none. */
  readonly client: Member | null;
}

export interface EnsembleConfig {
  readonly servers: readonly EnsembleServer[];
  /** Server ids by group. Empty for a simple majority quorum. */
  readonly groups: ReadonlyMap<string, readonly string[]>;
  /** By server id. The default weight is 1. */
  readonly weights: ReadonlyMap<string, number>;
  /** Hexadecimal, as written. */
  readonly version: string;
}

export const serverPattern = /^server\.(-?\d+)=([^;]+?)(?::(participant|observer))?(?:;(.+))?$/;

/** Returns null if the text lists no server, as on a standalone server. */
export function parseEnsembleConfig(text: string): EnsembleConfig | null {
  const servers: EnsembleServer[] = [];
  const groups = new Map<string, readonly string[]>();
  const weights = new Map<string, number>();
  let version = '0';
  for (const line of text.split('\n').map((raw) => raw.trim())) {
    const key = line.slice(0, line.indexOf('='));
    const value = line.slice(line.indexOf('=') + 1);
    const server = serverPattern.exec(line);
    if (server !== null) servers.push(serverOf(server));
    else if (/^group\.\d+$/.test(key)) groups.set(key.slice(6), value.split(':'));
    else if (/^weight\.-?\d+$/.test(key)) weights.set(key.slice(7), Number(value) || 0);
    else if (key === 'version') version = value;
  }
  return servers.length === 0 ? null : { servers, groups, weights, version };
}

function serverOf([, id, quorum, role, client]: RegExpExecArray): EnsembleServer {
  // Multiple addresses of one server are separated by `|`.
  const addresses = quorum!.split('|');
  const quorumHosts = addresses.map((address) => hostOf(address));
  const ports = addresses.map((address) => Number(/:(\d+):\d+$/.exec(address)?.[1]));
  const quorumAddresses = quorumHosts.flatMap((host, index) => {
    const port = ports[index]!;
    return Number.isInteger(port) ? [{ host, port }] : [];
  });
  return {
    quorumAddresses,
    id: id!,
    role: role === 'observer' ? 'observer' : 'participant',
    quorumHosts,
    client: client === undefined ? null : clientOf(client, quorumHosts[0] ?? ''),
  };
}

/** `host:2888:3888`, with brackets around an IPv6 address. */
function hostOf(address: string): string {
  return (/^\[([^\]]+)\]/.exec(address)?.[1] ?? address.split(':')[0] ?? '').toLowerCase();
}

const wildcards = new Set(['', '0.0.0.0', '::', '0:0:0:0:0:0:0:0']);

/** Parses `2181` or `host:2181`. A wildcard address is replaced with the server's own host. */
function clientOf(text: string, ownHost: string): Member | null {
  const port = Number(/(\d+)$/.exec(text)?.[1]);
  if (!Number.isInteger(port)) return null;
  const host = /:\d+$/.test(text) ? hostOf(text) : '';
  return { host: wildcards.has(host) ? ownHost : host, port };
}

const loopbackNames = new Set(['localhost', '127.0.0.1', '::1', '0:0:0:0:0:0:0:1']);

function isSameHost(one: string, other: string): boolean {
  return one === other || (loopbackNames.has(one) && loopbackNames.has(other));
}

/** Whether two configurations have no quorum address in common. A member may list itself with a wildcard address. */
export function areDisjoint(one: EnsembleConfig, other: EnsembleConfig): boolean {
  const named = ({ servers }: EnsembleConfig) =>
    servers.flatMap(({ id, quorumAddresses }) =>
      quorumAddresses.flatMap((address) => (wildcards.has(address.host) ? [] : [{ id, ...address }])),
    );
  const left = named(one);
  const right = named(other);
  const isShared = left.some(({ host, port }) =>
    right.some((address) => address.port === port && isSameHost(address.host, host)),
  );
  const hidden = other.servers.filter(({ id }) => !right.some((address) => address.id === id));
  const isComparable = left.some(({ id }) => !hidden.some((server) => server.id === id));
  return !isShared && isComparable && right.length > 0;
}

/** Returns the server entry for a member of the connection string, or null if there is no unique match. */
export function serverOfMember(config: EnsembleConfig, member: Member): EnsembleServer | null {
  const byClient = config.servers.filter(
    ({ client }) => client !== null && client.port === member.port && isSameHost(client.host, member.host),
  );
  if (byClient.length === 1) return byClient[0]!;
  const byHost = config.servers.filter(
    ({ client, quorumHosts }) =>
      quorumHosts.some((host) => isSameHost(host, member.host)) &&
      (client === null || client.port === member.port),
  );
  return byHost.length === 1 ? byHost[0]! : null;
}

export const participantIds = ({ servers }: EnsembleConfig): string[] =>
  servers.filter(({ role }) => role === 'participant').map(({ id }) => id);

export const lacksServer = ({ servers }: EnsembleConfig, id: string): boolean =>
  servers.every((server) => server.id !== id);

/** Whether reconfig is enabled, so that members share this configuration. Otherwise the version stays 0. */
export const isDynamic = ({ version }: EnsembleConfig): boolean => version !== '0';

/** Whether a reconfig has happened. The version is a zxid, and that of the initial configuration has the counter 0. */
export const isReconfigured = ({ version }: EnsembleConfig): boolean => !/(^0|0{8})$/.test(version);

/** Versions are hexadecimal, without leading zeros. */
export const isNewer = ({ version }: EnsembleConfig, { version: other }: EnsembleConfig): boolean =>
  version.length === other.length ? version > other : version.length > other.length;

/**
 * Returns a text that is equal for configurations with the same voters, groups and weights. It leaves out the addresses,
 * so a wrong address is not noticed.
 */
export function votingRules(config: EnsembleConfig): string {
  const voters = participantIds(config).sort();
  const groups = [...config.groups.values()].map((ids) =>
    voters.filter((id) => ids.includes(id)).map((id) => `${id}*${config.weights.get(id) ?? 1}`),
  );
  return [voters, ...groups.sort()].join(' ');
}

/** A quorum is a majority of the votes or, with groups, a majority of the weight in a majority of the groups. */
export function isQuorum(config: EnsembleConfig, up: ReadonlySet<string>): boolean {
  const participants = participantIds(config);
  if (config.groups.size === 0) {
    return participants.filter((id) => up.has(id)).length * 2 > participants.length;
  }
  const weightOf = (ids: readonly string[]) =>
    ids.reduce((sum, id) => sum + (config.weights.get(id) ?? 1), 0);
  const groups = [...config.groups.values()]
    .map((ids) => ids.filter((id) => participants.includes(id)))
    .filter((ids) => weightOf(ids) > 0);
  const held = groups.filter((ids) => weightOf(ids.filter((id) => up.has(id))) * 2 > weightOf(ids));
  return held.length * 2 > groups.length;
}

/** The search gives up after this many subsets. It is enough for 12 voters and any number of failures. */
const subsetsMax = 4_096;

/** Returns how many of `up` can fail, in the worst case, without losing the quorum. Null if the search gives up. */
export function tolerableFailures(config: EnsembleConfig, up: readonly string[]): number | null {
  if (!isQuorum(config, new Set(up))) return 0;
  let tried = 0;
  for (let lost = 1; lost <= up.length; lost += 1) {
    for (const gone of subsets(up, lost)) {
      tried += 1;
      if (tried > subsetsMax) return null;
      if (!isQuorum(config, new Set(up.filter((id) => !gone.includes(id))))) return lost - 1;
      // Without groups, all voters are equivalent.
      if (config.groups.size === 0) break;
    }
  }
  return up.length;
}

function* subsets(ids: readonly string[], size: number, from = 0): Generator<string[]> {
  if (size === 0) return yield [];
  for (let index = from; index <= ids.length - size; index += 1) {
    for (const rest of subsets(ids, size - 1, index + 1)) yield [ids[index]!, ...rest];
  }
}
