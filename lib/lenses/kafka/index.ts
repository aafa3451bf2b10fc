import { joinPath } from '@/lib/protocol/path';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Table,
} from '../lens';
import { atLeast, counted, figure, shorten } from '../phrases';
import { affects, type Sources } from '../unread';
import {
  backlogFindings,
  controllerFindings,
  deletionFindings,
  diskFindings,
  oldRequests,
  readController,
} from './admin';
import { readBrokers } from './brokers';
import { hasController, isOffline, isUnderReplicated, type Cluster } from './cluster';
import { missingBrokers, partitionFindings } from './findings';
import { plannedIn, readTopics, type Partition } from './partitions';
import { skippedChecks } from './skipped';
import { warningsOf } from './warnings';

/** Kafka up to 3.9, based on core/src/main/scala/kafka/zk/ZkData.scala. Kafka 4.0 and later do not use ZooKeeper. */

const rowsMax = 100;

const below = ({ root }: Cluster, ...names: string[]): string[] => names.map((name) => joinPath(root, name));
/** The znodes that decide the state of brokers and partitions. */
const stateSources = (cluster: Cluster): string[] =>
  below(cluster, 'brokers/ids', 'brokers/topics', 'migration', 'admin/delete_topics');

/** The topics name the brokers that should exist. The states of their partitions do not. */
function brokerSources(cluster: Cluster): Sources {
  const isState = (path: string): boolean => /\/partitions\/\d+\/state$/.test(path);
  const isAffected = affects(stateSources(cluster));
  return (path) => isAffected(path) && !isState(path);
}

/** Few findings depend on the settings, which are the usual place for a mask. Those name their own sources. */
function withSources(cluster: Cluster, findings: readonly Finding[]): Finding[] {
  const common = below(cluster, 'brokers', 'admin', 'controller', 'controller_epoch', 'migration');
  return findings.map((one) => ({
    ...one,
    from: one.from ?? (one.path === cluster.root ? common : [...common, one.path]),
  }));
}

function brokerTable(cluster: Cluster): Table {
  const { brokers, partitions, root, controller, isWhole } = cluster;
  const leads = new Map<number, number>();
  for (const { leader } of partitions) leads.set(leader, (leads.get(leader) ?? 0) + 1);
  const missing = [...missingBrokers(cluster)];
  const alive = brokers.map(({ id, path, address, rack, since, session }): Cell[] => [
    { text: String(id), path },
    { text: address ?? '' },
    id === controller.id
      ? { text: say('controller', 'Controller'), tone: 'good', session }
      : { text: say('registered', '已注册'), tone: 'good', session },
    { text: isWhole ? figure(leads.get(id) ?? 0) : atLeast(leads.get(id) ?? 0) },
    { text: rack ?? '' },
    { text: '', at: since },
  ]);
  const down = missing.map(([id]): Cell[] => [
    { text: String(id), path: joinPath(root, 'brokers/ids') },
    { text: '' },
    { text: say('not registered', '未注册'), tone: 'warn' },
    { text: '0' },
    { text: '' },
    { text: '' },
  ]);
  return {
    name: 'brokers',
    label: say('Brokers', 'Broker'),
    columns: [
      say('Broker', 'Broker'),
      say('Address', '地址'),
      say('State', '状态'),
      say('Partitions led', 'Leader 分区数'),
      say('Rack', '机架'),
      say('Registered', '注册时间'),
    ],
    total: brokers.length + missing.length,
    from: brokerSources(cluster),
    rows: [...down, ...alive].slice(0, rowsMax),
  };
}

function partitionTable(cluster: Cluster, partitions: readonly Partition[]): Table {
  const offline = partitions.filter(isOffline);
  const found = [...offline, ...partitions.filter(isUnderReplicated)];
  return {
    name: 'partitions',
    label: say('Partitions with a problem', '异常分区'),
    columns: [
      say('Partition', '分区'),
      say('Leader', 'Leader'),
      say('In sync', 'ISR'),
      say('Replicas', '副本'),
      say('Changed', '变更时间'),
    ],
    total: found.length,
    from: stateSources(cluster),
    rows: found
      .slice(0, rowsMax)
      .map(({ topic, id, path, leader, inSync, replicas, changedAt }) => [
        { text: `${shorten(topic.name)}-${id}`, path },
        leader < 0 ? { text: say('none', '无'), tone: 'danger' } : { text: String(leader) },
        { text: inSync.join(', ') },
        { text: replicas.join(', ') },
        { text: '', at: changedAt },
      ]),
  };
}

function migrationFacts(cluster: Cluster): Fact[] {
  const { root, registered: length } = cluster;
  const { kraft, isCopied } = cluster.controller;
  if (kraft === null || length === null) return [];
  const copied =
    length === 0
      ? say('metadata copied; no broker uses ZooKeeper', '元数据已迁移；没有 Broker 使用 ZooKeeper')
      : say(
          `metadata copied; ${counted(length, 'broker still uses', 'brokers still use')} ZooKeeper`,
          `元数据已迁移；仍有 ${length} 个 Broker 使用 ZooKeeper`,
        );
  const value = isCopied ? copied : say('metadata not copied yet', '元数据尚未迁移');
  return [
    {
      name: 'migration',
      label: say('KRaft migration', 'KRaft 迁移'),
      value,
      path: joinPath(root, 'migration'),
    },
  ];
}

function controllerFacts(cluster: Cluster): Fact[] {
  const { root, controller } = cluster;
  const { id, kraft, since, epoch, isRead, mayMigrate } = controller;
  const active = hasController(cluster) ? String(id ?? '?') : say('none', '无');
  const holder: Fact = {
    name: 'controller',
    label: say('Controller', 'Controller'),
    value: kraft === null ? active : `KRaft ${kraft}`,
    path: joinPath(root, 'controller'),
    since: hasController(cluster) ? (since ?? undefined) : undefined,
    from: (path) => below(cluster, 'brokers/ids').includes(path),
  };
  return [
    ...(kraft !== null || (isRead && !mayMigrate) ? [holder] : []),
    {
      name: 'controllerEpoch',
      label: say('Controller epoch', 'Controller epoch'),
      value: String(epoch ?? ''),
      from: below(cluster, 'controller_epoch'),
    },
  ];
}

function brokerFacts(cluster: Cluster): Fact[] {
  const { root, registered } = cluster;
  if (registered === null) return [];
  const total = registered + missingBrokers(cluster).size;
  return [
    {
      name: 'brokers',
      label: say('Brokers', 'Broker'),
      value: say(`${registered} of ${total}`, `${registered} / ${total}`),
      path: joinPath(root, 'brokers/ids'),
      from: brokerSources(cluster),
    },
  ];
}

function topicFacts(cluster: Cluster, listed: number): Fact[] {
  const path = joinPath(cluster.root, 'brokers/topics');
  return [
    { name: 'topics', label: say('Topics', 'Topic'), value: figure(listed), path, from: (at) => at === path },
    {
      name: 'partitions',
      label: say('Partitions', '分区'),
      value: figure(plannedIn(cluster.topics)),
      from: below(cluster, 'brokers/topics', 'admin/delete_topics'),
    },
  ];
}

const partitionFacts = (cluster: Cluster): Fact[] => [
  {
    name: 'offline',
    label: say('Without a leader', '无 Leader'),
    value: figure(cluster.partitions.filter(isOffline).length),
    from: stateSources(cluster),
  },
  {
    name: 'underReplicated',
    label: say('Under-replicated', '副本不足'),
    value: figure(cluster.partitions.filter(isUnderReplicated).length),
    from: stateSources(cluster),
  },
];

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const signs = ['brokers/ids', 'brokers/topics'].map((name) => joinPath(root, name));
  if ((await reader.withoutRole().someStats(signs)).includes(null)) return null;
  const controller = await readController(reader, root);
  const { brokers, registered } = await readBrokers(reader, root);
  const { listed, topics, partitions: written, isWhole } = await readTopics(reader, root);
  const isMigrating = controller.kraft !== null;
  const mayMigrate = isMigrating || controller.mayMigrate;
  const isGone = (id: number): boolean => !mayMigrate && registered?.has(id) === false;
  // KRaft's `controller` is persistent, and nothing marks a finished migration. Without brokers, states may be stale.
  const isStale = mayMigrate && (registered?.size ?? 0) === 0;
  // Only the controller records that a partition lost its leader, and it may be gone or stuck.
  const partitions = written.map((one) =>
    one.leader >= 0 && isGone(one.leader) ? { ...one, leader: -1 } : one,
  );
  const cluster: Cluster = {
    root,
    controller,
    brokers,
    registered: registered?.size ?? null,
    isGone,
    topics,
    partitions,
    isWhole,
    address: brokers.find((broker) => broker.address !== null)?.address ?? 'HOST:9092',
    isMigrating,
  };
  const findings = [
    ...controllerFindings(reader, cluster),
    ...(isStale ? [] : await partitionFindings(reader, cluster)),
    ...(await diskFindings(reader, cluster)),
    ...(await deletionFindings(reader, cluster)),
    ...(await oldRequests(reader, cluster)),
    ...(await backlogFindings(reader, cluster)),
  ];
  await reader.yieldIfDue();
  return {
    title: root,
    facts: [
      ...migrationFacts(cluster),
      ...brokerFacts(cluster),
      ...controllerFacts(cluster),
      ...topicFacts(cluster, listed),
      ...(isStale ? [] : partitionFacts(cluster)),
    ],
    findings: withSources(cluster, findings),
    skipped: skippedChecks(cluster, isStale),
    tables: [brokerTable(cluster), partitionTable(cluster, isStale ? [] : partitions)],
    warnings: warningsOf(cluster),
    names: new Map(brokers.flatMap(({ path, address: at }) => (at === null ? [] : [[path, at]]))),
  };
}

export const kafka: Lens = {
  system: 'kafka',
  name: 'Kafka',
  rootAt: (path, names) =>
    names.includes('brokers') &&
    (names.includes('controller_epoch') || names.includes('admin') || names.includes('cluster'))
      ? path
      : null,
  usualNames: ['kafka', 'brokers', 'controller_epoch', 'admin', 'cluster'],
  owns: [
    'admin',
    'brokers',
    'cluster',
    'config',
    'consumers',
    'controller',
    'controller_epoch',
    'delegation_token',
    'feature',
    'isr_change_notification',
    'kafka-acl',
    'kafka-acl-changes',
    'kafka-acl-extended',
    'kafka-acl-extended-changes',
    'latest_producer_id_block',
    'log_dir_event_notification',
    'migration',
  ],
  report,
};
