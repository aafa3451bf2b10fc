import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, type Preconditions } from '../command';
import { ifAllowed } from '../hidden';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Warning,
} from '../lens';
import { changedAt, createdAt, fieldsIn, numberOf, objectIn, textOf } from '../values';
import { figure, listSome, shorten } from '../phrases';
import { holderOf, lockFindings } from '../references';
import { readReplication, replicationFindings, replicationTable } from './replication';
import { fateOf, hostOf, serverFindings, serverIn, type Server } from './servers';

/** Based on ZNodePaths.java. HBase 2.6 and later store less here, so a missing znode is normal unless noted otherwise. */

const switches = [
  {
    name: 'balancer',
    field: 'balancer_on',
    en: 'The balancer',
    zh: '负载均衡',
    line: 'balance_switch true',
    dataLoss: null,
  },
  {
    name: 'normalizer',
    field: 'normalizer_on',
    en: 'The normalizer',
    zh: 'Region 规整（Normalizer）',
    line: 'normalizer_switch true',
    dataLoss: null,
  },
  {
    name: 'switch/split',
    field: 'enabled',
    en: 'Region splitting',
    zh: 'Region 分裂',
    line: "splitormerge_switch 'SPLIT', true",
    dataLoss: null,
  },
  {
    name: 'switch/merge',
    field: 'enabled',
    en: 'Region merging',
    zh: 'Region 合并',
    line: "splitormerge_switch 'MERGE', true",
    dataLoss: null,
  },
  {
    name: 'snapshot-cleanup',
    field: 'snapshot_cleanup_enabled',
    en: 'Snapshot cleanup',
    zh: '快照清理',
    line: 'snapshot_cleanup_switch true',
    dataLoss: say(
      'HBase then deletes all snapshots whose TTL has passed.',
      '开启后，HBase 会删除所有超过 TTL 的快照。',
    ),
  },
] as const;
/** A switch that is off for this long was probably forgotten after maintenance. */
const forgottenMs = 3_600_000;

async function switchFindings(reader: LensReader, root: string, needs: Preconditions): Promise<Finding[]> {
  const paths = switches.map(({ name }) => joinPath(root, name));
  const znodes = await ifAllowed(() => reader.znodes(paths), []);
  const findings: Finding[] = [];
  for (const [index, { name, field, en, zh, line, dataLoss }] of switches.entries()) {
    const znode = znodes[index] ?? null;
    if (znode === null || (await fieldsIn(reader, znode))[field] !== false) continue;
    const since = changedAt(znode.stat);
    findings.push({
      kind: name,
      tone: name === 'balancer' && reader.now - since >= forgottenMs ? 'warn' : 'note',
      is: say(`${en} is disabled`, `${zh}已关闭`),
      next: say(
        'Enable it when maintenance is over. In the HBase shell:',
        '维护结束后请重新开启。在 HBase shell 中执行：',
      ),
      since,
      command: { line, dataLoss, needs },
      path: znode.path,
    });
  }
  return findings;
}

interface State {
  readonly root: string;
  readonly master: Server | null;
  readonly masterSince: number | null;
  /** A session holds the master's znode. The HBase shell and HBCK2 send their changes to the master. */
  readonly hasMaster: boolean;
  readonly backups: readonly string[];
  /** Null if there are too many to list. */
  readonly servers: readonly string[] | null;
  readonly isRunning: boolean;
  /** False if the znode with the location of hbase:meta does not exist. */
  readonly hasMeta: boolean;
  readonly meta: { readonly server: Server | null; readonly state: string; readonly since: number } | null;
}

function stateFindings({ root, master, hasMaster, backups, servers, isRunning, meta }: State): Finding[] {
  const common = { since: null, isBrief: true } as const;
  if (!isRunning && master === null && backups.length === 0)
    return [
      {
        kind: 'running',
        tone: 'danger',
        is: say('HBase is shut down', 'HBase 已关闭'),
        next: say('Start it:', '请启动 HBase：'),
        command: harmless('start-hbase.sh', always),
        path: root,
        ...common,
      },
    ];
  const findings: Finding[] = [];
  if (master === null)
    findings.push({
      kind: 'master',
      tone: 'danger',
      is: say('HBase has no active master', 'HBase 没有 Active Master'),
      next:
        backups.length > 0
          ? say(
              `No backup master has taken over. Read the log of ${listSome(backups.map(hostOf)).en}.`,
              `备用 Master 没有接管。请查看 ${listSome(backups.map(hostOf)).zh} 的日志。`,
            )
          : say(
              'Regions of a failed server are not moved, and tables cannot be changed. Start a master:',
              '故障 RegionServer 上的 Region 不会迁移，也无法修改表。请启动 Master：',
            ),
      command: harmless('hbase-daemon.sh start master', { 'no master is running': backups.length === 0 }),
      path: root,
      ...common,
    });
  if (servers?.length === 0)
    findings.push({
      kind: 'servers',
      tone: 'danger',
      is: say('No region server is running', '没有正在运行的 RegionServer'),
      next: say('Start them on their hosts:', '请在各主机上启动 RegionServer：'),
      command: harmless('hbase-daemon.sh start regionserver', always),
      path: joinPath(root, 'rs'),
      ...common,
    });
  // Only a master moves the region, so it stays OPEN on a dead server.
  const metaHost = meta?.server?.text ?? '';
  const fate = meta?.server && ['OPEN', ''].includes(meta.state) ? fateOf(meta.server, servers) : null;
  const isGone = fate !== null;
  if (meta !== null && (isGone || (meta.state !== '' && meta.state !== 'OPEN')))
    findings.push({
      kind: 'meta',
      tone: 'danger',
      is: isGone
        ? say(
            `The region hbase:meta is on ${shorten(metaHost)}, ${fate.en}, so clients cannot find any table`,
            `hbase:meta 所在的 ${shorten(metaHost)} ${fate.zh}，客户端找不到任何表`,
          )
        : say(
            `The region hbase:meta is in the state ${shorten(meta.state)}, so clients cannot find any table`,
            `hbase:meta 的 Region 处于 ${shorten(meta.state)} 状态，客户端找不到任何表`,
          ),
      next: say(
        'An active master normally assigns it to a running region server. If it does not, assign it with HBCK2:',
        'Active Master 通常会把它分配给运行中的 RegionServer。如果一直没有分配，请用 HBCK2 手动分配：',
      ),
      command: harmless('hbase hbck -j hbase-hbck2.jar assigns 1588230740', {
        'a master is active': hasMaster,
        'a region server is running': servers?.length !== 0,
      }),
      path: joinPath(root, 'meta-region-server'),
      ...common,
      since: isGone ? null : meta.since,
    });
  return findings;
}

function unlocatedMeta({ root, hasMaster, hasMeta, servers }: State): Finding[] {
  if (hasMeta || !hasMaster || servers?.length === 0) return [];
  return [
    {
      kind: 'meta',
      tone: 'warn',
      is: say('The location of hbase:meta is not in ZooKeeper', 'ZooKeeper 中没有 hbase:meta 的位置'),
      next: say(
        'Clients that look it up here cannot find any table. The master’s log shows whether it is still initializing.',
        '通过 ZooKeeper 定位 hbase:meta 的客户端找不到任何表。可从 Master 的日志查看是否仍在初始化。',
      ),
      since: null,
      command: null,
      path: root,
      isBrief: true,
    },
  ];
}

function warningsOf(root: string, needs: Preconditions): Warning[] {
  const at = (path: string) => joinPath(root, path);
  return [
    {
      at: at('rs/*'),
      tone: 'danger',
      text: say(
        'Without this znode, the master treats the region server as dead and moves its regions, and the server aborts. To stop it gracefully, run on its host:',
        '一旦缺少此节点，Master 会判定 RegionServer 宕机并迁走 Region，RegionServer 也会异常退出。如需平滑停止，请在所在主机上执行：',
      ),
      command: harmless('graceful_stop.sh HOST', needs),
    },
    {
      at: at('master'),
      tone: 'danger',
      text: say(
        'Without this znode, another master becomes active while the current one may keep working. Stop it on its host instead:',
        '一旦缺少此节点，其他 Master 会切换为 Active，而原 Master 可能仍在工作。请改为在所在主机上停止 Master：',
      ),
      command: harmless('hbase-daemon.sh stop master', needs),
    },
    {
      at: at('running'),
      tone: 'danger',
      text: say(
        'Without this znode, all region servers stop. To stop HBase:',
        '一旦缺少此节点，所有 RegionServer 都会停止。如需停止 HBase，请执行：',
      ),
      command: harmless('stop-hbase.sh', needs),
    },
    {
      at: at('replication/**'),
      tone: 'danger',
      text: say(
        'Without these znodes, pending edits never reach the other clusters. To stop replication, run in the HBase shell:',
        '一旦缺少这些节点，待复制的数据将永远无法到达对端集群。如需停止复制，请在 HBase shell 中执行：',
      ),
      command: destructive(
        "remove_peer 'ID'",
        say('Pending edits never reach the peer.', '待复制的数据将永远无法到达这个 Peer。'),
        needs,
      ),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        'HBase keeps its state here. Its data is in HDFS.',
        '这里保存着 HBase 的状态，数据本身在 HDFS 中。',
      ),
      command: null,
    },
  ];
}

function factsOf(
  { root, master, masterSince, hasMaster, backups, servers, meta }: State,
  total: number,
  peers: number,
): Fact[] {
  const at = (name: string) => joinPath(root, name);
  const none = say('none', '无');
  const isServed = meta?.server && ['OPEN', ''].includes(meta.state) && fateOf(meta.server, servers) === null;
  return [
    {
      name: 'master',
      label: say('Active master', 'Active Master'),
      value: hasMaster ? master!.text : none,
      path: at(master === null ? 'backup-masters' : 'master'),
      since: hasMaster ? masterSince! : undefined,
    },
    {
      name: 'backupMasters',
      label: say('Backup masters', '备用 Master'),
      value: String(backups.length),
      path: at('backup-masters'),
    },
    { name: 'servers', label: say('Region servers', 'RegionServer'), value: figure(total), path: at('rs') },
    {
      name: 'meta',
      label: say('hbase:meta', 'hbase:meta'),
      value: isServed ? meta.server.text : meta === null ? '' : none,
    },
    { name: 'peers', label: say('Replication peers', '复制 Peer'), value: String(peers) },
  ];
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const at = (name: string) => joinPath(root, name);
  const [id = null, masterNode = null, running = null, metaNode = null] = await reader.znodes(
    ['hbaseid', 'master', 'running', 'meta-region-server'].map(at),
  );
  const values = await Promise.all(
    [id, masterNode, running, metaNode].map((znode) => objectIn(reader, znode)),
  );
  if (values.every((value) => value === null)) return null;
  const servers = await reader.children(at('rs'));
  const total = (await reader.stats([at('rs')]))[0]?.numChildren ?? 0;
  const backups = (await reader.children(at('backup-masters'))) ?? [];
  const meta = values[3] ?? null;
  const state: State = {
    root,
    master: masterNode === null ? null : (serverIn(values[1]?.['master']) ?? { text: '', startCode: null }),
    masterSince: masterNode === null ? null : createdAt(masterNode.stat),
    hasMaster: (masterNode?.stat.ephemeralOwner ?? 0n) !== 0n,
    backups,
    servers,
    isRunning: running !== null,
    hasMeta: metaNode !== null,
    meta:
      meta === null || metaNode === null
        ? null
        : {
            server: serverIn(meta['server']),
            state: textOf(meta['state']) ?? '',
            since: changedAt(metaNode.stat),
          },
  };
  const replication = await readReplication(reader, root, servers && new Set(servers));
  const needs = { 'a master is active': state.hasMaster };
  return {
    title: root,
    facts: factsOf(state, total, replication.peers.length),
    findings: [
      ...stateFindings(state),
      ...unlocatedMeta(state),
      ...lockFindings(
        reader,
        say('The active master', 'Active Master'),
        masterNode && holderOf(state.master!.text, masterNode),
      ),
      ...(await serverFindings(reader, root, servers, state.master)),
      ...replicationFindings(replication, servers, needs),
      ...(await switchFindings(reader, root, needs)),
    ],
    tables: [
      {
        name: 'servers',
        label: say('Region servers', 'RegionServer'),
        columns: [say('Server', 'RegionServer'), say('Started', '启动时间')],
        total,
        rows: (servers ?? []).slice(0, 200).map((name): Cell[] => [
          { text: hostOf(name), path: joinPath(at('rs'), name) },
          { text: '', at: numberOf(name.split(',')[2]) ?? undefined },
        ]),
      },
      replicationTable(replication),
    ],
    warnings: warningsOf(root, needs),
  };
}

export const hbase: Lens = {
  system: 'hbase',
  name: 'HBase',
  rootAt: (path, names) =>
    path !== '/' &&
    names.includes('rs') &&
    ['hbaseid', 'master', 'backup-masters', 'running'].some((name) => names.includes(name))
      ? path
      : null,
  usualNames: ['hbase', 'hbase-secure', 'hbase-unsecure'],
  owns: 'all',
  readsMax: 5_000,
  report,
};
