import { joinPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import {
  listMax,
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Table,
} from '../lens';
import { counted, figure, shorten } from '../phrases';
import {
  backlogFindings,
  controllerFindings,
  deletionFindings,
  diskFindings,
  oldRequests,
  readController,
} from './admin';
import { hasController, isOffline, isUnderReplicated, toRead, type Cluster } from './cluster';
import { missingBrokers, partitionFindings } from './findings';
import { partitionsMax, readBrokers, readPartitions, readTopics, type Partition } from './partitions';
import { warningsOf } from './warnings';

/** Kafka up to 3.9, based on core/src/main/scala/kafka/zk/ZkData.scala. Kafka 4.0 and later do not use ZooKeeper. */

/** From this many partitions on, a watch reports their changes, so they are not read in each round. */
const watchThreshold = 500;
const rowsMax = 100;

function tooManyTopics(cluster: Cluster, total: number): Finding {
  const { root, address } = cluster;
  return {
    kind: 'topics',
    tone: 'note',
    is: say(
      `Kafka has ${figure(total).en} topics. That is too many to list, so their partitions were not checked`,
      `Kafka 有 ${figure(total).zh} 个 Topic。数量过多，无法列出，因此没有检查分区`,
    ),
    next: say(
      'Kafka’s own tools can check them. To list partitions with a problem:',
      '可用 Kafka 自带的工具检查。列出异常分区：',
    ),
    since: null,
    command: harmless(
      shell`kafka-topics.sh --bootstrap-server ${address} --describe --unavailable-partitions`,
      toRead(cluster),
    ),
    path: joinPath(root, 'brokers/topics'),
  };
}

function brokerTable(cluster: Cluster): Table {
  const { brokers, partitions, root, controller } = cluster;
  const leads = new Map<number, number>();
  for (const { leader } of partitions) leads.set(leader, (leads.get(leader) ?? 0) + 1);
  const missing = [...missingBrokers(cluster)];
  const alive = brokers.map(({ id, path, address, rack, since, session }): Cell[] => [
    { text: String(id), path },
    { text: address ?? '' },
    id === controller.id
      ? { text: say('controller', 'Controller'), tone: 'good', session }
      : { text: say('registered', '已注册'), tone: 'good', session },
    { text: figure(leads.get(id) ?? 0) },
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
    rows: [...down, ...alive].slice(0, rowsMax),
  };
}

function partitionTable(partitions: readonly Partition[]): Table {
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

function migrationFacts({ root, brokers: { length }, controller: { kraft, isCopied } }: Cluster): Fact[] {
  if (kraft === null) return [];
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

function factsOf(cluster: Cluster, topics: number, partitions: number): Fact[] {
  const { root, brokers, controller } = cluster;
  const missing = missingBrokers(cluster).size;
  const read = cluster.partitions.length;
  const ofAll = partitions > partitionsMax ? ` (${figure(read).en} / ${figure(partitions).en})` : '';
  return [
    {
      name: 'brokers',
      label: say('Brokers', 'Broker'),
      value: say(
        `${brokers.length} of ${brokers.length + missing}`,
        `${brokers.length} / ${brokers.length + missing}`,
      ),
      path: joinPath(root, 'brokers/ids'),
    },
    {
      name: 'controller',
      label: say('Controller', 'Controller'),
      value:
        controller.kraft !== null
          ? `KRaft ${controller.kraft}`
          : !hasController(cluster)
            ? say('none', '无')
            : String(controller.id ?? '?'),
      path: joinPath(root, 'controller'),
      since: hasController(cluster) ? (controller.since ?? undefined) : undefined,
    },
    {
      name: 'controllerEpoch',
      label: say('Controller epoch', 'Controller epoch'),
      value: String(controller.epoch ?? ''),
    },
    {
      name: 'topics',
      label: say('Topics', 'Topic'),
      value: figure(topics),
      path: joinPath(root, 'brokers/topics'),
    },
    { name: 'partitions', label: say('Partitions', '分区'), value: `${figure(partitions).en}${ofAll}` },
    {
      name: 'offline',
      label: say('Without a leader', '无 Leader'),
      value: figure(cluster.partitions.filter(isOffline).length),
    },
    {
      name: 'underReplicated',
      label: say('Under-replicated', '副本不足'),
      value: figure(cluster.partitions.filter(isUnderReplicated).length),
    },
  ];
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const [ids = null, topicsStat = null] = await reader.stats([
    joinPath(root, 'brokers/ids'),
    joinPath(root, 'brokers/topics'),
  ]);
  if (ids === null || topicsStat === null) return null;
  const controller = await readController(reader, root);
  const brokers = await readBrokers(reader, root);
  const address = brokers.find((broker) => broker.address !== null)?.address ?? 'HOST:9092';
  const names = await reader.children(joinPath(root, 'brokers/topics'));
  const deleted = (await reader.children(joinPath(root, 'admin/delete_topics'))) ?? [];
  const topics = await readTopics(reader, root, names ?? [], new Set(deleted));
  const planned = topics.reduce((sum, { partitions }) => sum + partitions.size, 0);
  if (planned >= watchThreshold) await reader.follow(joinPath(root, 'brokers/topics'));
  const { partitions: written, total } = await readPartitions(reader, topics);
  const isMigrating = controller.kraft !== null;
  const registered = new Set(brokers.map(({ id }) => id));
  const isListed = ids.numChildren <= listMax;
  const isGone = (id: number): boolean => !isMigrating && isListed && !registered.has(id);
  // KRaft's `controller` is persistent, and nothing marks a finished migration. Without brokers, states may be stale.
  const isMigrated = isMigrating && brokers.length === 0;
  // Only the controller records that a partition lost its leader, and it may be gone or stuck.
  const partitions = written.map((one) =>
    one.leader >= 0 && isGone(one.leader) ? { ...one, leader: -1 } : one,
  );
  const cluster: Cluster = { root, controller, brokers, isGone, topics, partitions, address, isMigrating };
  const findings = [
    ...controllerFindings(reader, cluster),
    ...(isMigrated ? [] : await partitionFindings(reader, cluster)),
    ...(names === null ? [tooManyTopics(cluster, topicsStat.numChildren)] : []),
    ...(await diskFindings(reader, cluster)),
    ...(await deletionFindings(reader, cluster, deleted)),
    ...(await oldRequests(reader, cluster)),
    ...(await backlogFindings(reader, cluster)),
  ];
  const facts = factsOf(cluster, topicsStat.numChildren, total);
  const isJudged = names !== null && !isMigrated;
  return {
    title: root,
    facts: [
      ...migrationFacts(cluster),
      ...facts.filter(({ name }) => isJudged || !['offline', 'underReplicated'].includes(name)),
    ],
    findings,
    tables: [brokerTable(cluster), partitionTable(isMigrated ? [] : partitions)],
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
  countsLongLists: (path, root) => path === joinPath(root, 'brokers/topics'),
  readsMax: partitionsMax + 10_000,
  report,
};
