import 'server-only';
import { randomUUID } from 'node:crypto';
import type { Member } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { roundTrip } from '@/lib/client/presence';
import { endCluster, forgetCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { isKeeperError } from '@/lib/protocol/errors';
import { addressesOf } from '../clusters/addresses';
import { hasTunnel } from '../clusters/dialer';
import { firstOutcome } from '../clusters/first-outcome';
import { oldestTopLevel } from '../clusters/landmarks';
import { clusterSession, type SessionRoute } from '../clusters/sessions';
import { hasStartTime, issuerOf, quorumAddressesIn, type Evidence } from '../assignment/evidence';

/** Asks a cluster's members for the facts that identify them. */

/** Tests raise these, so that their outcome does not depend on the load of the machine. */
export const visitLimits = singleton('visitLimits', () => ({
  /** How long a change of the settings waits for each round of visits. Members that answer later are recognized then. */
  roundMs: 3_000,
  stepMs: 5_000,
  /** How long to wait for the other members after the first has answered. */
  slowMemberMs: 1_000,
}));
const membersMax = 7;

/** Keeps the first id of each member. */
export const oneForEachMember = (sessions: readonly bigint[]): bigint[] =>
  sessions
    .filter(
      (id, at) => hasStartTime(id) && sessions.findIndex((one) => issuerOf(one) === issuerOf(id)) === at,
    )
    .slice(0, membersMax);

async function peersOf(client: ZooKeeperClient): Promise<string[] | null> {
  try {
    const text = (await client.getConfig()).value.data?.toString('utf8') ?? '';
    const peers = quorumAddressesIn(text);
    return text === '' || peers.length > 0 ? peers : null;
  } catch (error) {
    // 3.4 has no such znode.
    if (isKeeperError(error, 'NONODE') || isKeeperError(error, 'NOAUTH')) return null;
    throw error;
  }
}

export async function endpointsOf(cluster: ClusterSettings): Promise<string[]> {
  if (hasTunnel(cluster)) return [];
  const resolved = cluster.members.map(async ({ host, port }) =>
    (await addressesOf(host)).map((address) => `${address}:${port}`),
  );
  return (await Promise.all(resolved)).flat();
}

/** The client must have no chroot. */
export async function readEvidence(cluster: ClusterSettings, client: ZooKeeperClient): Promise<Evidence> {
  await client.sync('/');
  const zxid = await roundTrip(client);
  const [peers, endpoints, { oldest, completeTo }] = await Promise.all([
    peersOf(client),
    endpointsOf(cluster),
    oldestTopLevel(client, zxid),
  ]);
  const landmarks = oldest.map(({ path, stat: { czxid, ctime } }) => ({ path, czxid, ctime }));
  return {
    zxid,
    sessions: oneForEachMember([client.status.sessionId ?? 0n]),
    peers,
    endpoints,
    landmarks,
    completeTo,
  };
}

function clientFor(member: Member, route: SessionRoute): ZooKeeperClient {
  const { stepMs } = visitLimits();
  return new ZooKeeperClient({
    connection: { members: [member], chroot: '' },
    sessionTimeoutMs: 10_000,
    connectTimeoutMs: stepMs,
    requestTimeoutMs: stepMs,
    ...route,
  });
}

/**
 * Opens a short session at each address, and returns null if no member serves. The cluster need not be configured yet.
 * `onSession` gets the id of each session.
 */
export async function visit(
  cluster: ClusterSettings,
  onSession: (id: bigint) => void = () => undefined,
): Promise<Evidence | null> {
  const { stepMs, slowMemberMs } = visitLimits();
  // Tunnels are kept by id, and another cluster may still have this one.
  const guest = { ...cluster, id: `${cluster.id}#${randomUUID()}` };
  const route = clusterSession(guest).route();
  const clients = cluster.members.slice(0, membersMax).map((member) => clientFor(member, route));
  const sessions: bigint[] = [];
  const opened = clients.map(async (client) => {
    const { state, sessionId } = await firstOutcome(client, stepMs);
    if (state !== 'connected' || sessionId === null) throw new Error('the member does not serve');
    sessions.push(sessionId);
    onSession(sessionId);
    return client;
  });
  const all = Promise.allSettled(opened);
  try {
    const evidence = await readEvidence(cluster, await Promise.any(opened));
    await waitAtMost(slowMemberMs, all);
    return { ...evidence, sessions: oneForEachMember([...evidence.sessions, ...sessions]) };
  } catch {
    return null;
  } finally {
    await Promise.allSettled(clients.map((client) => client.close()));
    await endCluster(guest);
    forgetCluster(guest.id);
  }
}
