import 'server-only';
import type { ReadingSource } from '@/lib/api/reading';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { withDefaultNames } from '@/lib/services/core/command-output/monitor-keys';
import { parseMntr } from '@/lib/services/core/command-output/state';
import { whitelistLine } from '@/lib/services/core/command-output/refusals';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';
import { clusterReading, type SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { adminReply, adminTarget, flatten } from '@/lib/services/core/probes/sources/admin-server';
import { type DigestLog, hashFromJson, parseHash } from './digests';
import {
  environmentFromJson,
  environmentFromWord,
  factsFromConf,
  factsFromConfiguration,
  fileFromJson,
  type MemberFacts,
  membershipFromView,
  propertiesInForce,
  securitySettings,
} from './member-facts';
import type { Monitor } from './pace';

/** Reads the configuration, environment, digests and metrics of all members, only on request. */

/** One whitelist line that allows all the words used here. */
export const healthLine = whitelistLine();

export const confQuery: MemberQuery<MemberFacts> = {
  words: [{ word: 'conf', read: factsFromConf }],
  admin: { command: 'configuration', read: factsFromConfiguration },
};
const environmentQuery: MemberQuery<ReadonlyMap<string, string>> = {
  words: [{ word: 'envi', read: environmentFromWord }],
  admin: { command: 'environment', read: environmentFromJson },
};
export const hashQuery: MemberQuery<DigestLog> = {
  words: [{ word: 'hash', read: parseHash }],
  admin: { command: 'hash', read: hashFromJson },
  // Apache's server closes the connection without data if it has logged no digest.
  silence: new Map(),
};
export const monitorQuery: MemberQuery<Monitor> = {
  words: [{ word: 'mntr', read: (text) => parseMntr(text) }],
  admin: { command: 'monitor', read: (reply) => withDefaultNames(flatten(reply, '')) },
};

const adminLimits = { timeoutMs: 2_000, bytesMax: 1_048_576 };

export interface MemberReading {
  readonly name: string;
  readonly facts: MemberFacts | null;
  readonly digests: DigestLog | null;
  readonly monitor: Monitor | null;
}

export interface MembersReading {
  readonly at: number;
  readonly sources: readonly ReadingSource[];
  readonly members: readonly MemberReading[];
  /** The previous reading's time and metrics by member, or null for the first reading. */
  readonly before: { readonly at: number; readonly monitors: ReadonlyMap<string, Monitor | null> } | null;
}

/** Runs an AdminServer command. Returns an empty map if there is no reply, which is not an error. */
export async function fromAdmin<Facts>(
  cluster: ClusterSettings,
  member: Member,
  command: string,
  read: (reply: unknown) => ReadonlyMap<string, Facts>,
): Promise<ReadonlyMap<string, Facts>> {
  const target = adminTarget(cluster, member);
  const reply = await adminReply(target, command, adminLimits);
  return reply === null ? new Map<string, Facts>() : read(reply.value);
}

export async function readFacts(
  cluster: ClusterSettings,
  member: Member,
): Promise<{ facts: MemberFacts | null; sources: ReadingSource[] }> {
  const conf = await queryMember(cluster, member, confQuery);
  // Skip the other queries for an unreachable member, because they would also time out.
  if (conf.answer === null && conf.source.enableWith === null) return { facts: null, sources: [conf.source] };
  const environment = await queryMember(cluster, member, environmentQuery);
  const sources = [conf.source, environment.source];
  if (conf.answer === null && environment.answer === null) return { facts: null, sources };
  const [file, properties, view] = await Promise.all([
    fromAdmin(cluster, member, 'initial_configuration', fileFromJson),
    fromAdmin(cluster, member, 'system_properties', propertiesInForce),
    fromAdmin(cluster, member, 'voting_view', membershipFromView),
  ]);
  const reported = conf.answer?.membership ?? new Map<string, string>();
  const settings = new Map([
    ...file,
    ...properties,
    ...(environment.answer ?? []),
    ...(conf.answer?.settings ?? []),
  ]);
  const membership = reported.size > 0 ? reported : view;
  return { facts: { settings, membership, security: securitySettings(file, properties) }, sources };
}

async function readMember(
  cluster: ClusterSettings,
  member: Member,
): Promise<{ reading: MemberReading; sources: ReadingSource[] }> {
  const [{ facts, sources }, hash, monitor] = await Promise.all([
    readFacts(cluster, member),
    queryMember(cluster, member, hashQuery),
    queryMember(cluster, member, monitorQuery),
  ]);
  return {
    reading: { name: memberName(member), facts, digests: hash.answer, monitor: monitor.answer },
    sources: [...sources, hash.source, monitor.source],
  };
}

async function askMembers(cluster: ClusterSettings): Promise<MembersReading> {
  const last = clusterMembers(cluster).current();
  const at = clock.now();
  const members = await Promise.all(cluster.members.map((member) => readMember(cluster, member)));
  return {
    at,
    sources: members.flatMap(({ sources }) => sources),
    members: members.map(({ reading }) => reading),
    before:
      last === null
        ? null
        : { at: last.at, monitors: new Map(last.members.map(({ name, monitor }) => [name, monitor])) },
  };
}

export function clusterMembers(cluster: ClusterSettings): SharedReading<MembersReading> {
  return clusterReading('ensemble', cluster, () => askMembers(cluster));
}
