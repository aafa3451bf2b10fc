import 'server-only';
import type { MembersView as EnsembleView, RestartResponse } from '@/lib/api/members';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { releaseNeededFor } from '@/lib/services/core/clusters/member-versions';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { clusterSessions } from '../sessions/session-reading';
import { numberOf } from '@/lib/services/core/command-output/state';
import { overview } from '@/lib/services/core/probes/overview';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { ensembleConfig } from '@/lib/services/core/probes/membership/read-config';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { agreementMonitor } from '../agreement/agreement-monitor';
import { balanceView } from '../members/balance';
import { compareDigests } from '../members/digests';
import { driftRows } from '../members/drift';
import { clusterMembers, type MembersReading, healthLine } from '../members/members-reading';
import { memberFindingsOf, uncheckedMembers } from '../members/findings';
import { paceView } from '../members/pace';
import { restartAdvice } from '../members/restart-advice';

/** Averages are computed between two readings only if they are at most this far apart, so that they are current. */
const windowMaxMs = 3_600_000;

const firstWaitMs = 2_500;

async function view(cluster: ClusterSettings, reading: MembersReading): Promise<EnsembleView> {
  const { members: seen, quorum } = await overview(cluster, 0);
  const { config } = await ensembleConfig(cluster, firstWaitMs);
  const windowMs = reading.before === null ? null : reading.at - reading.before.at;
  const recent = windowMs !== null && windowMs <= windowMaxMs;
  const members = reading.members.map((member, index) => {
    const now = seen.find(({ name }) => name === member.name);
    const myid = member.facts?.settings.get('serverId') ?? null;
    // The probes notice a failure only seconds later, so this reading must also have reached the member.
    const wasReached =
      member.monitor !== null ||
      reading.sources.some(
        (source) => source.member === member.name && (source.fault === null || source.enableWith !== null),
      );
    const isUp = wasReached && now?.up !== false && now?.role !== 'looking';
    return {
      ...member,
      now,
      isUp,
      myid,
      member: cluster.members[index]!,
      serverId: myid ?? now?.serverId ?? null,
    };
  });
  const sessions = clusterSessions(cluster).current();
  const agreement = agreementMonitor(cluster).poll(clock.now());
  // The digests from an address that leads to several members belong to none of them.
  const isShared = (member: string): boolean =>
    clusterProber(cluster)
      .list()
      .some(({ name, sharedAt }) => name === member && sharedAt !== null);
  return {
    at: reading.at,
    sources: [...reading.sources],
    members: members.map(({ name, serverId, facts }) => ({ name, serverId, security: facts?.security })),
    drift: driftRows(members.map(({ now, facts }) => ({ version: now?.version ?? null, facts }))),
    findings: memberFindingsOf(members, config, quorum.unlisted),
    unjudged: uncheckedMembers(members, config),
    agreement,
    digests: compareDigests(
      members
        .filter(({ name }) => !isShared(name))
        .map(({ name, digests, isUp, now }) => ({
          member: name,
          log: digests,
          up: isUp,
          isTooOld: releaseNeededFor('hash', now?.version ?? null) !== null,
        })),
      healthLine,
      agreement.result === 'sameDigests',
    ),
    pace: paceView(
      members.map(({ name, serverId, now, monitor, isUp }) => ({
        member: name,
        // The leader keeps its figures for a follower that is gone.
        serverId: isUp ? serverId : null,
        role: now?.role ?? 'unknown',
        monitor: isUp ? monitor : null,
        before: recent ? (reading.before!.monitors.get(name) ?? null) : null,
        behindMs: !isUp || (now?.zxid ?? null) === null || isShared(name) ? null : (now?.lag?.ms ?? 0),
      })),
      recent ? windowMs : null,
    ),
    balance: balanceView(
      members.map(({ name, facts, now }) => ({
        member: name,
        // The raw monitor also counts the console's connections.
        connections: now?.connections ?? null,
        perHostMax: numberOf(facts?.settings.get('maxClientCnxns')),
      })),
      sessions === null
        ? null
        : {
            at: sessions.at,
            clients: [...sessions.sessions.values()].flatMap(({ id, connection, member }) =>
              connection === null || member === null || isOwnSession(cluster.id, id)
                ? []
                : [{ host: hostOf(connection.address), member }],
            ),
          },
    ),
  };
}

/** Returns the last reading without querying the members again. */
export async function lastMembers(cluster: ClusterSettings): Promise<EnsembleView | null> {
  const reading = clusterMembers(cluster).current();
  return reading === null ? null : view(cluster, reading);
}

export async function readMembers(cluster: ClusterSettings): Promise<EnsembleView> {
  const last = clusterMembers(cluster).current();
  const [reading] = await Promise.all([
    clusterMembers(cluster).fresh(clock.now()),
    clusterProber(cluster).listForViewer(),
  ]);
  if (reading !== last)
    await agreementMonitor(cluster).compareWith(
      new Map(reading.members.map(({ name, digests }) => [name, digests])),
    );
  return view(cluster, reading);
}

const eventsMax = 200;

/** Based on the probes, which run while a page is open. */
export async function restartOrder(cluster: ClusterSettings, since: number | null): Promise<RestartResponse> {
  const { members, quorum, terms } = await overview(cluster, 0);
  const { config } = await ensembleConfig(cluster, firstWaitMs);
  const now = clock.now();
  const restartedAt = new Map<string, number>();
  if (since !== null) {
    const happened = new EventStore(metricsDatabase()).list(cluster.id, {
      from: since,
      to: now,
      limit: eventsMax,
    });
    for (const { kind, member, at } of happened) {
      if (member === null || (kind !== 'memberRestarted' && kind !== 'memberUp')) continue;
      restartedAt.set(member, Math.max(at, restartedAt.get(member) ?? 0));
    }
    // The user is waiting for a member to restart, so probe again soon.
    if (members.some(({ up }) => !up)) clusterProber(cluster).probeEarly();
  }
  return restartAdvice({ members, quorum, config, newestTerm: terms[0] ?? null, restartedAt, since, now });
}
