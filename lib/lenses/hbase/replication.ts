import { joinPath } from '@/lib/protocol/path';
import { harmless, type Preconditions } from '../command';
import { ifAllowed } from '../hidden';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { changedAt, fieldsIn, textOf } from '../values';
import { counted, figure, listSome, shorten } from '../phrases';
import { fateOf, serverNamed } from './servers';

/** Write-ahead logs queued for other clusters (ZKReplicationQueueStorage.java). HBase 3 stores the queues in a table. */

const logsMax = 50;
const serversMax = 300;

interface Queue {
  readonly path: string;
  readonly server: string;
  /** The peer id. In the name of a claimed queue, the dead server's name follows it. */
  readonly peer: string;
  readonly logs: number;
  readonly isServerUp: boolean;
}

interface Peer {
  readonly id: string;
  readonly path: string;
  readonly cluster: string;
  readonly isEnabled: boolean;
  readonly changedAt: number;
}

export interface Replication {
  readonly peers: readonly Peer[];
  readonly queues: readonly Queue[];
}

async function readPeers(reader: LensReader, root: string): Promise<Peer[]> {
  const parent = joinPath(root, 'replication/peers');
  const ids = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(ids.map((id) => joinPath(parent, id)));
  const states = await reader.znodes(ids.map((id) => joinPath(parent, `${id}/peer-state`)));
  return Promise.all(
    ids.map(async (id, index): Promise<Peer> => {
      const state = states[index] ?? null;
      return {
        id,
        path: joinPath(parent, id),
        cluster: textOf((await fieldsIn(reader, znodes[index] ?? null))['clusterkey']) ?? '',
        isEnabled: textOf((await fieldsIn(reader, state))['state']) !== 'DISABLED',
        changedAt: state === null ? 0 : changedAt(state.stat),
      };
    }),
  );
}

async function readQueues(
  reader: LensReader,
  root: string,
  liveServers: ReadonlySet<string> | null,
): Promise<Queue[]> {
  const parent = joinPath(root, 'replication/rs');
  const servers = ((await reader.children(parent)) ?? []).slice(0, serversMax);
  const lists = await Promise.all(servers.map((server) => reader.children(joinPath(parent, server))));
  const entries = servers.flatMap((server, index) => (lists[index] ?? []).map((name) => ({ server, name })));
  const stats = await reader.stats(entries.map(({ server, name }) => joinPath(parent, `${server}/${name}`)));
  return entries.map(({ server, name }, index) => ({
    path: joinPath(parent, `${server}/${name}`),
    server,
    peer: name.split('-')[0]!,
    logs: stats[index]?.numChildren ?? 0,
    isServerUp: liveServers?.has(server) ?? true,
  }));
}

/** Only HBase can read these znodes if it is secured. */
export const readReplication = (
  reader: LensReader,
  root: string,
  liveServers: ReadonlySet<string> | null,
): Promise<Replication> =>
  ifAllowed(
    async () => ({
      peers: await readPeers(reader, root),
      queues: await readQueues(reader, root, liveServers),
    }),
    { peers: [], queues: [] },
  );

const hostOf = (server: string): string => server.split(',')[0]!;

/** HBase keeps every log that a queue names, even if nothing can send it any more. */
function orphanFindings({ peers, queues }: Replication): Finding[] {
  const orphans = queues.filter(({ peer, logs }) => logs > 0 && !peers.some(({ id }) => id === peer));
  if (orphans.length === 0) return [];
  const names = listSome([...new Set(orphans.map(({ peer }) => peer))]);
  return [
    {
      kind: 'orphans',
      tone: 'warn',
      is: say(
        `Replication queues belong to a peer that does not exist: ${names.en}`,
        `复制队列所属的 Peer 不存在：${names.zh}`,
      ),
      next: say(
        'Their logs are never sent, and stay in oldWALs. The replication check of HBCK2 can remove such queues.',
        '队列中的日志永远不会发出，会一直留在 oldWALs 中。可用 HBCK2 的 replication 检查清理这类队列。',
      ),
      since: null,
      command: null,
      path: orphans[0]!.path,
      isBrief: true,
    },
  ];
}

export function replicationFindings(
  { peers, queues }: Replication,
  servers: readonly string[] | null,
  needs: Preconditions,
): Finding[] {
  const findings = orphanFindings({ peers, queues });
  const unclaimed = queues.filter(({ isServerUp, logs }) => !isServerUp && logs > 0);
  const [first] = unclaimed;
  if (first !== undefined) {
    const fate = fateOf(serverNamed(first.server), servers) ?? say('which is down', '已离线');
    const logs = unclaimed.reduce((sum, queue) => sum + queue.logs, 0);
    findings.push({
      kind: 'unclaimed',
      tone: 'warn',
      is: say(
        `No server took over the replication queue of ${shorten(hostOf(first.server))}, ${fate.en}. ${counted(logs, 'log is pending', 'logs are pending')}`,
        `${shorten(hostOf(first.server))} ${fate.zh}，复制队列无人接管，积压 ${figure(logs).zh} 个日志`,
      ),
      next: say(
        'A running region server normally takes it over within minutes. If none does, read their logs. To list all queues:',
        '运行中的 RegionServer 通常会在几分钟内接管。如果一直没有接管，请查看各 RegionServer 的日志。列出所有队列：',
      ),
      since: null,
      command: harmless(
        'hbase org.apache.hadoop.hbase.replication.regionserver.DumpReplicationQueues --distributed',
        needs,
      ),
      path: first.path,
      isBrief: true,
    });
  }
  for (const peer of peers) {
    const own = queues.filter((queue) => queue.peer === peer.id);
    const logs = own.reduce((sum, queue) => sum + queue.logs, 0);
    if (!peer.isEnabled)
      findings.push({
        kind: `peer ${peer.id}`,
        tone: 'warn',
        is: say(
          `Replication to the peer ${shorten(peer.id)} is disabled, and ${counted(logs, 'log is pending', 'logs are pending')}`,
          `到 Peer ${shorten(peer.id)} 的复制已禁用，积压 ${figure(logs).zh} 个日志`,
        ),
        next: say(
          'The logs stay in HDFS until they are sent, and fill it. Enable the peer, or remove it, in the HBase shell:',
          '日志发出之前会一直留在 HDFS 中，逐渐占满空间。请在 HBase shell 中启用或移除这个 Peer：',
        ),
        since: peer.changedAt,
        command: harmless(`enable_peer '${peer.id.replace(/['\\]/g, '\\$&')}'`, needs),
        path: peer.path,
      });
    // Each queue always contains the log that its server is currently writing.
    else if (logs - own.length > logsMax)
      findings.push({
        kind: `lag ${peer.id}`,
        tone: 'warn',
        is: say(
          `Replication to the peer ${shorten(peer.id)} is lagging: ${counted(logs, 'log is pending', 'logs are pending')}`,
          `到 Peer ${shorten(peer.id)} 的复制有延迟：积压 ${figure(logs).zh} 个日志`,
        ),
        next: say(
          'Check the other cluster and the network to it. In the HBase shell:',
          '请检查对端集群，以及两个集群之间的网络。在 HBase shell 中执行：',
        ),
        since: null,
        command: harmless("status 'replication'", needs),
        path: peer.path,
        isBrief: true,
      });
  }
  return findings;
}

export function replicationTable({ queues }: Replication): Report['tables'][number] {
  const sorted = [...queues].sort((left, right) => right.logs - left.logs);
  return {
    name: 'replication',
    label: say('Replication queues', '复制队列'),
    columns: [say('Queue', '队列'), say('Region server', 'RegionServer'), say('Pending logs', '积压日志')],
    total: queues.length,
    rows: sorted
      .slice(0, 100)
      .map(({ path, server, peer, logs, isServerUp }): Cell[] => [
        { text: peer, path },
        { text: hostOf(server), tone: isServerUp ? undefined : 'warn' },
        { text: figure(logs) },
      ]),
  };
}
