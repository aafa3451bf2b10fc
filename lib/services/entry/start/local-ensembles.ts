import 'server-only';
import { randomUUID } from 'node:crypto';
import type { LocalEnsemble, LocalEnsemblesResponse } from '@/lib/api/start';
import { memberName } from '@/lib/base/connection-string';
import { bundledHost, localPortsOf } from '@/lib/config/bundled';
import { bundledSwitch } from '@/lib/config/bundled-switch';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { manageBlock } from '@/lib/config/manage';
import { endCluster, forgetCluster } from '@/lib/config/per-cluster';
import { connectedCluster } from '@/lib/config/resolve';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { compareEvidence, haveOtherZxids } from '@/lib/services/core/assignment/evidence';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { parseSrvr, type SrvrAnswer } from '@/lib/services/core/command-output/state';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { readTogether } from '@/lib/services/core/identity/visits';
import { productNameOf, roleOf, shortVersion } from '@/lib/services/core/probes/readings/reading';
import { isHostAllowed } from '../managed-clusters/hosts';

/**
 * Looks for ZooKeeper on the loopback ports that tutorials use, and stores nothing. Two of these ports can be forwarded
 * to different ensembles, so members share an offer only if their own answers agree.
 */

const tutorialPorts = [2181, 2182, 2183];
const limits = { timeoutMs: 2_000, bytesMax: 16_384 };

interface Server {
  /** A cluster of this server alone, which is never configured. */
  readonly guest: ClusterSettings;
  /** Its mode is null without a quorum. */
  readonly answer: SrvrAnswer;
}

function guestAt(port: number): ClusterSettings {
  const cluster = connectedCluster(`${bundledHost}:${port}`, { files: [], messages: [] });
  return { ...cluster, id: `local#${randomUUID()}`, source: 'form' };
}

async function ask(guest: ClusterSettings): Promise<Server | null> {
  const options = { ...limits, dialer: clusterDialer(guest) };
  const { text = '' } =
    (await sendFourLetterWord(guest.members[0]!, 'srvr', options).catch(() => null)) ?? {};
  const answer = parseSrvr(text);
  const isZooKeeper = (answer.mode !== null && answer.version !== null) || replyKind(text) === 'notServing';
  return isZooKeeper ? { guest, answer } : null;
}

const isMember = ({ answer }: Server): boolean =>
  ['leader', 'follower', 'observer'].includes(roleOf(answer.mode));

async function grouped(servers: readonly Server[]): Promise<Server[][]> {
  const members = servers.filter(isMember);
  const readings = await readTogether(members.length > 1 ? members.map(({ guest }) => guest) : []);
  const belongTogether = (one: Server, other: Server): boolean => {
    const [own, theirs] = [one, other].map(({ guest }) => readings.evidence.get(guest.id));
    if (own === undefined || theirs === undefined) return false;
    if (compareEvidence(own, theirs, 'concurrent') === 'different') return false;
    return !haveOtherZxids(readings, one.guest.id, other.guest.id);
  };
  const groups: Server[][] = [];
  for (const server of servers) {
    const group = groups.find((others) => others.every((other) => belongTogether(server, other)));
    if (group === undefined) groups.push([server]);
    else group.push(server);
  }
  return groups;
}

function viewOf(group: readonly Server[]): LocalEnsemble {
  const { mode, version, nodeCount } = group[0]!.answer;
  const isUniform = group.every(({ answer }) => answer.version === version);
  return {
    connect: group.map(({ guest }) => memberName(guest.members[0]!)).join(','),
    isServing: mode !== null,
    product: isUniform ? productNameOf(version) : null,
    version: isUniform ? (shortVersion(version)?.slice(0, 50) ?? null) : null,
    roles: group.map(({ answer }) => roleOf(answer.mode)),
    znodes: nodeCount,
  };
}

export async function findEnsembles(ports: readonly number[]): Promise<LocalEnsemble[]> {
  const guests = ports.map(guestAt);
  try {
    const servers = (await Promise.all(guests.map(ask))).filter((server) => server !== null);
    return (await grouped(servers)).map(viewOf);
  } finally {
    await Promise.all(guests.map(endCluster));
    for (const { id } of guests) forgetCluster(id);
  }
}

/** Tabs that ask at the same time share one search. */
const search = singleton<{ running: Promise<LocalEnsemble[]> | null }>('localEnsembles', () => ({
  running: null,
}));

export async function localEnsembles(): Promise<LocalEnsemblesResponse> {
  const { settings } = consoleHost();
  const isSwitching = /^(starting|stopping)$/.test(bundledSwitch()?.status().state ?? '');
  if (isSwitching || manageBlock(settings) !== null || !(await isHostAllowed(bundledHost, true)))
    return { ensembles: [] };
  const used = listedClusters(settings).flatMap(localPortsOf);
  const shared = search();
  shared.running ??= findEnsembles(tutorialPorts.filter((port) => !used.includes(port))).finally(() => {
    shared.running = null;
  });
  return { ensembles: await shared.running };
}
