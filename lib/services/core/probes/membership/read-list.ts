import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { ops } from '@/lib/protocol/ops';
import { getDataRequest, getDataResponse } from '@/lib/protocol/proto';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { recordOf } from '@/lib/services/core/command-output/text';
import { sendVerifiedWord } from '@/lib/services/core/four-letter/verified';
import { probeSessionOf } from '@/lib/services/core/latency/cluster-probe';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import type { ProbeConnection } from '@/lib/services/core/latency/probe-connection';
import { ProbeSession } from '@/lib/services/core/latency/probe-session';
import { adminReply, adminTarget } from '../sources/admin-server';
import { type EnsembleConfig, isDynamic, parseEnsembleConfig, participantIds } from './ensemble-config';
import { listFromConf, type OwnList, unreadList } from './own-list';
import type { ProbeReading } from '../readings/reading';

/**
 * Reads a member's own server list: from `conf`, or else from its copy of /zookeeper/config. That znode is not
 * replicated: a member writes its own list there when it joins a leader.
 */

const limits = { timeoutMs: 2_000, bytesMax: 65_536 };
const configRequest = getDataRequest.encode({ path: '/zookeeper/config', watch: false });

async function readZnode(connection: ProbeConnection, at: number): Promise<OwnList> {
  // The highest byte of a session id is the lowest byte of the server id of the member that created the session.
  const idByte = BigInt.asUintN(64, connection.session!.sessionId) >> 56n;
  const reply = await connection.request(ops.getData.code, configRequest);
  if (reply === null) throw new Error('The connection ended before the configuration was read.');
  const text = reply.header.err === 0 ? getDataResponse.read(reply.body).data?.toString('utf8') : '';
  const config = parseEnsembleConfig(text ?? '');
  const ids = config?.servers.map(({ id }) => id).filter((id) => BigInt.asUintN(8, BigInt(id)) === idByte);
  // A member that reconfig has removed is not in its own list.
  const id = ids === undefined || ids.length > 1 ? null : (ids[0] ?? String(idByte));
  return { ...unreadList(at), source: 'config', config, id };
}

/** Uses the latency probe's session, or else opens one for this request. */
async function fromZnode(cluster: ClusterSettings, member: Member, at: number): Promise<OwnList> {
  const probe = memberProbes(cluster).get(memberName(member))!;
  const { open } = probeSessionOf(probe);
  if (open !== null) return readZnode(open, at);
  const main = clusterSession(cluster);
  if (main.view().state === 'authFailed') return unreadList(at);
  const session = new ProbeSession(member, [], () => main.route(), probe);
  try {
    const connection = await session.connected();
    if (connection === null) throw new Error(session.fault ?? 'No session was opened.');
    return await readZnode(connection, at);
  } finally {
    await session.close();
  }
}

/** `voting_view` exists since ZooKeeper 3.6. It has no observers, groups or weights. */
async function votingView(cluster: ClusterSettings, member: Member): Promise<EnsembleConfig | null> {
  const reply = await adminReply(adminTarget(cluster, member), 'voting_view', limits);
  const ids = Object.keys(recordOf(recordOf(reply?.value)['current_config']));
  return parseEnsembleConfig(ids.map((id) => `server.${id}=unknown`).join('\n'));
}

const voterIdsOf = (config: EnsembleConfig | null): string =>
  config === null ? '' : participantIds(config).sort().join();

/** Rejects if the member did not answer. */
export async function readOwnList(
  cluster: ClusterSettings,
  member: Member,
  { at, role, source, quorumSize }: ProbeReading,
): Promise<OwnList> {
  const { text } = await sendVerifiedWord(member, 'conf', { ...limits, dialer: clusterDialer(cluster) });
  if (replyKind(text) === 'notServing') throw new Error(`${memberName(member)} has stopped serving.`);
  if (replyKind(text) === 'answer') return listFromConf(text, at);
  const list = await fromZnode(cluster, member, at);
  const { config } = list;
  if (config !== null && (role !== 'leader' || isDynamic(config))) return list;
  // A leader that has not been a follower since its start still has the znode from its snapshot, which may be outdated.
  const view = source === 'adminServer' ? await votingView(cluster, member) : null;
  if (view !== null)
    return voterIdsOf(view) === voterIdsOf(config) ? list : { ...list, source: 'adminServer', config: view };
  if (config === null || quorumSize === null) return { ...list, isCertain: false };
  return participantIds(config).length === quorumSize ? list : { ...list, config: null };
}
