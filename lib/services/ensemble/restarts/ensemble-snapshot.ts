import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { findMember } from '@/lib/services/core/clusters/find';
import { confQuery } from '../members/members-reading';
import { queryMember } from '@/lib/services/core/probes/query-member';
import { overview } from '@/lib/services/core/probes/overview';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { lastEnsembleConfig } from '@/lib/services/core/probes/membership/read-config';
import { placeholdersOf } from './command';
import type { Target } from './restart-method';
import type { EnsembleSnapshot } from './readiness';
import type { RollingPorts } from './rolling';

/** Reads the state of the members for a rolling restart. It shares its probes with the pages. */

const freshMs = 500;
/** These values change even if the configuration does not. */
const changing = new Set(['dataDirSize', 'dataLogSize', 'version']);

export async function takeEnsembleSnapshot(cluster: ClusterSettings): Promise<EnsembleSnapshot> {
  const readings = await clusterProber(cluster).refresh(freshMs);
  const { members, quorum, terms } = await overview(cluster, 0);
  const config = lastEnsembleConfig(cluster);
  return { readings, members, quorum, config, newestTerm: terms[0] ?? null, now: clock.now() };
}

export async function settingsOf(
  cluster: ClusterSettings,
  member: string,
): ReturnType<RollingPorts['settings']> {
  const { answer, source } = await queryMember(cluster, findMember(cluster, member), confQuery);
  if (answer === null) return source.enableWith === null ? undefined : null;
  return Object.fromEntries([...answer.settings, ...answer.membership].filter(([key]) => !changing.has(key)));
}

export type Targets = ReadonlyMap<string, Target & { readonly hidesSettings: boolean }>;

export async function targetsOf(cluster: ClusterSettings, { members }: EnsembleSnapshot): Promise<Targets> {
  const targets = cluster.members.map(async (member, index) => {
    const settings = await settingsOf(cluster, memberName(member));
    const values = placeholdersOf(member, settings?.['serverId'] ?? members[index]!.serverId);
    return [memberName(member), { member, values, hidesSettings: settings === null }] as const;
  });
  return new Map(await Promise.all(targets));
}
