import { joinPath } from '@/lib/protocol/path';
import { harmless, type Preconditions } from '../command';
import { say, type Cell, type Finding, type LensReader, type LocalizedText, type Table } from '../lens';
import { readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import { changedAt, fieldsIn, textOf } from '../values';
import { counted, figure, listSome, shorten } from '../phrases';
import { namedSubject } from '../subjects';
import { downClauseOf, serverNamed, serverSubject, type Servers } from './servers';

/** Write-ahead logs queued for other clusters (ZKReplicationQueueStorage.java). HBase 3 stores the queues in a table. */

const logsMax = 50;

interface Queue {
  readonly path: string;
  readonly server: string;
  /** The peer id. In the name of a claimed queue, the dead server's name follows it. */
  readonly peer: string;
  readonly logs: number;
  readonly isServerDown: boolean;
}

interface Peer {
  readonly id: string;
  readonly path: string;
  readonly isEnabled: boolean;
  readonly changedAt: number;
}

interface Queues {
  readonly queuesPath: string;
  readonly queues: readonly Queue[];
  readonly hasAllQueues: boolean;
}

export interface Replication extends Queues {
  readonly peerIds: Listing;
  /** The peers whose state was read. */
  readonly peers: readonly Peer[];
}

function readPeers(reader: LensReader, { path: parent, names }: Listing): Promise<Peer[]> {
  return readEach(reader, names, async (id) => {
    const path = joinPath(parent, id);
    const [state = null] = await reader.znodes([joinPath(path, 'peer-state')]);
    return {
      id,
      path,
      isEnabled: textOf((await fieldsIn(reader, state))['state']) !== 'DISABLED',
      changedAt: state === null ? 0 : changedAt(state.stat),
    };
  });
}

/** A queue can have a huge number of logs, so only its Stat is read. */
async function readQueues(reader: LensReader, root: string, live: Servers): Promise<Queues> {
  const queuesPath = joinPath(root, 'replication/rs');
  const servers = await readListing(reader, queuesPath);
  const lists = await readEach(reader, servers.names, (server) =>
    readListing(reader, joinPath(queuesPath, server)),
  );
  const liveNames = new Set(live.names);
  const entries = servers.names.flatMap((server, index) =>
    lists[index]!.names.map((name) => ({
      path: joinPath(queuesPath, `${server}/${name}`),
      server,
      peer: name.split('-')[0]!,
      isServerDown: live.isAll && !liveNames.has(server),
    })),
  );
  const stats = await reader.someStats(entries.map(({ path }) => path));
  return {
    queuesPath,
    queues: entries.flatMap((entry, index) =>
      stats[index] ? { ...entry, logs: stats[index].numChildren } : [],
    ),
    hasAllQueues: servers.isAll && lists.every(({ isAll }) => isAll) && !stats.includes(undefined),
  };
}

export async function readReplication(reader: LensReader, root: string, live: Servers): Promise<Replication> {
  const peerIds = await readListing(reader, joinPath(root, 'replication/peers'));
  return { peerIds, peers: await readPeers(reader, peerIds), ...(await readQueues(reader, root, live)) };
}

const hostOf = (server: string): string => server.split(',')[0]!;

function pendingIn(queues: readonly Queue[], isAll: boolean): LocalizedText {
  const logs = queues.reduce((sum, queue) => sum + queue.logs, 0);
  const en = counted(logs, 'log is pending', 'logs are pending');
  if (isAll) return say(en, `积压 ${figure(logs).zh} 个日志`);
  if (logs === 0) return say('the number of pending logs is unknown', '积压的日志数量未知');
  return say(`${en}, or more`, `至少积压 ${figure(logs).zh} 个日志`);
}

/** HBase keeps every log that a queue names, even if nothing can send it any more. */
function orphanFindings({ peerIds, queues, queuesPath }: Replication): Finding[] {
  if (!peerIds.isAll) return [];
  const ids = new Set(peerIds.names);
  const orphans = queues.filter(({ peer, logs }) => logs > 0 && !ids.has(peer));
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
      from: [peerIds.path, queuesPath],
      isBrief: true,
    },
  ];
}

export function replicationFindings(
  replication: Replication,
  servers: Servers,
  needs: Preconditions,
): Finding[] {
  const { peers, queues, queuesPath, hasAllQueues } = replication;
  const findings = orphanFindings(replication);
  const unclaimed = queues.filter(({ isServerDown, logs }) => isServerDown && logs > 0);
  for (const [address, own] of Map.groupBy(unclaimed, ({ server }) => serverNamed(server).text)) {
    const first = own[0]!;
    const downClause = downClauseOf(serverNamed(first.server), servers) ?? say('which is down', '已离线');
    const pending = pendingIn(own, hasAllQueues);
    findings.push({
      kind: `unclaimed ${address}`,
      subject: serverSubject(serverNamed(first.server)),
      tone: 'warn',
      is: say(
        `No server took over the replication queue of ${shorten(hostOf(first.server))}, ${downClause.en}. ${pending.en}`,
        `${shorten(hostOf(first.server))} ${downClause.zh}，复制队列无人接管，${pending.zh}`,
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
      from: [servers.path, queuesPath],
      isBrief: true,
    });
  }
  const queuesByPeer = Map.groupBy(queues, ({ peer }) => peer);
  for (const peer of peers) {
    const own = queuesByPeer.get(peer.id) ?? [];
    const pending = pendingIn(own, hasAllQueues);
    if (!peer.isEnabled)
      findings.push({
        kind: `peer ${peer.id}`,
        subject: namedSubject('peer', peer.id),
        tone: 'warn',
        is: say(
          `Replication to the peer ${shorten(peer.id)} is disabled, and ${pending.en}`,
          `到 Peer ${shorten(peer.id)} 的复制已禁用，${pending.zh}`,
        ),
        next: say(
          'The logs stay in HDFS until they are sent, and fill it. Enable the peer, or remove it, in the HBase shell:',
          '日志发出之前会一直留在 HDFS 中，逐渐占满空间。请在 HBase shell 中启用或移除这个 Peer：',
        ),
        since: peer.changedAt,
        command: harmless(`enable_peer '${peer.id.replace(/['\\]/g, '\\$&')}'`, needs),
        path: peer.path,
        from: [peer.path],
      });
    // Each queue always contains the log that its server is currently writing.
    else if (own.reduce((sum, { logs }) => sum + Math.max(0, logs - 1), 0) > logsMax)
      findings.push({
        kind: `lag ${peer.id}`,
        subject: namedSubject('peer', peer.id),
        tone: 'warn',
        is: say(
          `Replication to the peer ${shorten(peer.id)} is lagging: ${pending.en}`,
          `到 Peer ${shorten(peer.id)} 的复制有延迟：${pending.zh}`,
        ),
        next: say(
          'Check the other cluster and the network to it. In the HBase shell:',
          '请检查对端集群，以及两个集群之间的网络。在 HBase shell 中执行：',
        ),
        since: null,
        command: harmless("status 'replication'", needs),
        path: peer.path,
        from: [peer.path, queuesPath],
        isBrief: true,
      });
  }
  return findings;
}

export function replicationTable({ queues, queuesPath }: Replication): Table {
  const sorted = [...queues].sort((left, right) => right.logs - left.logs);
  return {
    name: 'replication',
    label: say('Replication queues', '复制队列'),
    columns: [say('Queue', '队列'), say('Region server', 'RegionServer'), say('Pending logs', '积压日志')],
    total: queues.length,
    from: [queuesPath],
    rows: sorted
      .slice(0, 100)
      .map(({ path, server, peer, logs, isServerDown }): Cell[] => [
        { text: peer, path },
        { text: hostOf(server), tone: isServerDown ? 'warn' : undefined },
        { text: figure(logs) },
      ]),
  };
}
