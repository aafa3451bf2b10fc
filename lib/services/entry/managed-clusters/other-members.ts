import 'server-only';
import { type Member, memberName, membersMax, parseMember } from '@/lib/base/connection-string';
import { isLoopback } from '@/lib/base/loopback';
import type { ClusterSettings } from '@/lib/config/settings';
import {
  type EnsembleConfig,
  parseEnsembleConfig,
  serverOfMember,
} from '@/lib/services/core/probes/membership/ensemble-config';
import type { TestedMember } from './member-test';

type Tested = Pick<TestedMember, 'member' | 'config'>;

export interface MemberAddress extends Member {
  readonly isPortGuessed: boolean;
}

export interface UnlistedServer {
  readonly id: string;
  /** Null if it shares the tested member's host, and the configuration lacks its port. */
  readonly address: MemberAddress | null;
  /** The address that it has if one host's client ports ascend with the ids. Null where that is unlikely. */
  readonly neighbour: MemberAddress | null;
}

interface Unlisted {
  readonly config: EnsembleConfig;
  readonly servers: readonly UnlistedServer[];
  /** How many tested addresses opened no session. Each may be any of the servers. */
  readonly unidentified: number;
}

const neighbourDistanceMax = 9;

function addressOf(given: Member, isPortGuessed: boolean): MemberAddress | null {
  const member = parseMember(memberName(given));
  return typeof member === 'string' ? null : { ...member, isPortGuessed };
}

function neighbourOf({ member, config }: Tested, distance: number): MemberAddress | null {
  const port = member.port + distance;
  // A guess must never reach a quorum or election port.
  const isForPeers = new RegExp(`:(?:${port}:\\d+|\\d+:${port})\\b`).test(config!.text);
  return Math.abs(distance) <= neighbourDistanceMax && !isForPeers
    ? addressOf({ ...member, port }, true)
    : null;
}

/** Returns the servers that the ensemble's configuration has, and no tested address is. Null without a configuration. */
export function unlistedServersOf(usesTls: boolean, tested: readonly Tested[]): Unlisted | null {
  const source = tested.find(({ config }) => parseEnsembleConfig(config?.text ?? '') !== null);
  if (source === undefined) return null;
  const config = parseEnsembleConfig(source.config!.text)!;
  // The id finds a member that the user calls by another name than its peers do.
  const ids = tested.map(({ member, config: own }) => serverOfMember(config, member)?.id ?? own?.serverId);
  const ownId = ids[tested.indexOf(source)];
  const ownHost = config.servers.find(({ id }) => id === ownId)?.quorumHosts[0];
  const isLocal = isLoopback(source.member.host);
  const unlisted = config.servers.filter(({ id }) => !ids.includes(id));
  const servers = unlisted.map(({ id, client, quorumHosts }): UnlistedServer => {
    const host = client?.host ?? quorumHosts[0] ?? '';
    const neighbour = neighbourOf(source, Number(id) - Number(ownId));
    // The configuration never has the TLS port, and often no client port. Members on different hosts usually have the same one.
    const isPortGuessed = usesTls || client === null;
    if (isPortGuessed && host === ownHost) return { id, address: null, neighbour };
    const port = isPortGuessed ? source.member.port : client.port;
    const isOnSource = isLoopback(host) && (host === ownHost || !isLocal);
    const address = addressOf({ host: isOnSource ? source.member.host : host, port }, isPortGuessed);
    // Containers have their own host names, and publish their client ports side by side.
    return { id, address, neighbour: isLocal && !isLoopback(host) ? neighbour : null };
  });
  return { config, servers, unidentified: ids.filter((id) => id === undefined).length };
}

interface OtherMembers {
  /** Those whose address is known, or has the tested member's port. */
  readonly found: readonly MemberAddress[];
  /** How many there are at least, with or without an address. */
  readonly count: number;
}

/** Returns the members that the ensemble's configuration has, and the connection string does not. */
export function otherMembersOf(
  { members, tls }: Pick<ClusterSettings, 'members' | 'tls'>,
  tested: readonly Tested[],
): OtherMembers {
  const { servers = [], unidentified = 0 } = unlistedServersOf(tls !== null, tested) ?? {};
  const others = servers.flatMap(({ address }) => address ?? []);
  const byName = new Map(others.map((member) => [memberName(member), member]));
  for (const member of members) byName.delete(memberName(member));
  return {
    found: [...byName.values()].slice(0, membersMax - members.length),
    count: Math.max(0, servers.length - unidentified),
  };
}
