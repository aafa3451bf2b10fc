import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, shell } from '../command';
import { say, type Finding, type LensReader } from '../lens';
import { counted, listSome, figure, shorten } from '../phrases';
import type { Broker, Partition, Topic } from './partitions';

export interface Cluster {
  readonly root: string;
  readonly brokers: readonly Broker[];
  readonly topics: readonly Topic[];
  readonly partitions: readonly Partition[];
  /** For `--bootstrap-server`. */
  readonly address: string;
  /** The cluster is migrating to KRaft. Migrated brokers are not registered in ZooKeeper. */
  readonly isMigrating: boolean;
}

const nameOf = ({ topic, id }: Partition): string => `${topic.name}-${id}`;
const oldest = (partitions: readonly Partition[]): number =>
  partitions.reduce((least, { changedAt }) => Math.min(least, changedAt), Infinity);
const first = (partitions: readonly Partition[]): string => partitions[0]!.path;

/** Topics that are being deleted have no leaders by design (ControllerContext.updatePartitionStateMetrics). */
const isNotDeleted = ({ topic }: Partition): boolean => !topic.isDeleted;

export const isOffline = (partition: Partition): boolean => isNotDeleted(partition) && partition.leader < 0;
/** Mirrors Kafka's Partition.isUnderReplicated. */
export const isUnderReplicated = (partition: Partition): boolean =>
  isNotDeleted(partition) && partition.leader >= 0 && partition.inSync.length < partition.replicas.length;

/** In-sync replicas above the minimum. The minimum is capped at the number of replicas (effectiveMinIsr). */
function spareOf({ topic, replicas, inSync }: Partition): number | null {
  return topic.minInSync === null ? null : inSync.length - Math.min(topic.minInSync, replicas.length);
}

function offline({ brokers, partitions, address, isMigrating }: Cluster): Finding[] {
  const found = partitions.filter(isOffline);
  const [worst] = found;
  if (worst === undefined) return [];
  const alive = new Set(brokers.map(({ id }) => id));
  const down = found.flatMap(({ inSync }) => inSync.filter((id) => !alive.has(id)));
  const wanted = isMigrating ? [] : [...new Set(down)];
  const names = listSome(found.map(nameOf));
  const start = listSome(wanted.map(String));
  const elect = (type: string): string =>
    shell`kafka-leader-election.sh --bootstrap-server ${address} --election-type ${type} --topic ${worst.topic.name} --partition ${worst.id}`;
  return [
    {
      kind: 'offline',
      tone: 'danger',
      is: say(
        `${counted(found.length, 'partition has', 'partitions have')} no leader: ${names.en}`,
        `${figure(found.length).zh} 个分区没有 Leader：${names.zh}`,
      ),
      next:
        wanted.length > 0
          ? say(
              `Kafka clients cannot produce to or consume from an offline partition. Start broker ${start.en}, which has the newest data. Elect another replica only if that broker is permanently lost:`,
              `Kafka 客户端无法读写这些分区。请启动拥有最新数据的 broker ${start.zh}。仅当它永久丢失时，才选举其他副本：`,
            )
          : say(
              'Kafka clients cannot produce to or consume from an offline partition. Check the controller and broker logs. To elect a leader:',
              'Kafka 客户端无法读写这些分区。请查看 controller 和 broker 的日志。此命令选举 Leader：',
            ),
      since: brokers.length === 0 ? null : oldest(found),
      command:
        wanted.length > 0
          ? destructive(
              elect('unclean'),
              say('An unclean election can lose messages.', 'Unclean 选举可能丢失消息。'),
            )
          : harmless(elect('preferred')),
      path: worst.path,
      isBrief: true,
    },
  ];
}

function underReplicated({ partitions, address }: Cluster): Finding[] {
  const under = partitions.filter(isUnderReplicated);
  const atMinimum = under.filter((partition) => spareOf(partition) === 0);
  const below = under.filter((partition) => (spareOf(partition) ?? 0) < 0);
  const list = (option: string) => shell`kafka-topics.sh --bootstrap-server ${address} --describe ${option}`;
  const findings: Finding[] = [];
  if (below.length > 0)
    findings.push({
      kind: 'belowMinimum',
      tone: 'danger',
      is: say(
        `${counted(below.length, 'partition has', 'partitions have')} fewer replicas in sync than min.insync.replicas: ${listSome(below.map(nameOf)).en}`,
        `${figure(below.length).zh} 个分区的同步副本少于 min.insync.replicas：${listSome(below.map(nameOf)).zh}`,
      ),
      next: say(
        'Producers with acks=all cannot write to these partitions. Start the missing brokers. To list the partitions:',
        'acks=all 的生产者无法写入。请启动缺少的 broker。此命令列出这些分区：',
      ),
      since: oldest(below),
      command: harmless(list('--under-min-isr-partitions')),
      path: first(below),
      isBrief: true,
    });
  if (atMinimum.length > 0)
    findings.push({
      kind: 'atMinimum',
      tone: 'warn',
      is: say(
        `${counted(atMinimum.length, 'partition has', 'partitions have')} only min.insync.replicas in sync: ${listSome(atMinimum.map(nameOf)).en}`,
        `${figure(atMinimum.length).zh} 个分区的同步副本仅剩 min.insync.replicas 个：${listSome(atMinimum.map(nameOf)).zh}`,
      ),
      next: say(
        'If one more replica fails, producers with acks=all cannot write to these partitions. To list them:',
        '再失去一个副本，acks=all 的生产者就无法写入。此命令列出这些分区：',
      ),
      since: oldest(atMinimum),
      command: harmless(list('--at-min-isr-partitions')),
      path: first(atMinimum),
      isBrief: true,
    });
  if (under.length > 0)
    findings.push({
      kind: 'underReplicated',
      tone: 'warn',
      is: say(
        `${counted(under.length, 'partition is', 'partitions are')} under-replicated: ${listSome(under.map(nameOf)).en}`,
        `${figure(under.length).zh} 个分区副本不足：${listSome(under.map(nameOf)).zh}`,
      ),
      next: say(
        'A broker is down or too slow to keep up. To list the partitions:',
        '有 broker 停止或跟不上。此命令列出这些分区：',
      ),
      since: oldest(under),
      command: harmless(list('--under-replicated-partitions')),
      path: first(under),
      isBrief: true,
    });
  return findings;
}

/** Returns the unregistered brokers that have replicas, with the number of their replicas. */
export function missingBrokers({
  brokers,
  topics,
  isMigrating,
}: Pick<Cluster, 'brokers' | 'topics' | 'isMigrating'>): Map<number, number> {
  if (isMigrating) return new Map();
  const alive = new Set(brokers.map(({ id }) => id));
  const missing = new Map<number, number>();
  for (const { partitions, isDeleted } of topics) {
    if (isDeleted) continue;
    for (const replicas of partitions.values())
      for (const id of replicas) if (!alive.has(id)) missing.set(id, (missing.get(id) ?? 0) + 1);
  }
  return new Map([...missing].sort(([left], [right]) => left - right));
}

/** The last change below `brokers/ids` is the loss of the missing broker, unless another broker registered later. */
async function lostAt(
  reader: LensReader,
  { root, brokers }: Cluster,
  missing: number,
): Promise<number | null> {
  const [ids = null] = await reader.stats([joinPath(root, 'brokers/ids')]);
  if (ids === null || missing !== 1 || brokers.some(({ czxid }) => czxid === ids.pzxid)) return null;
  return reader.timeOfZxid(ids.pzxid);
}

async function missing(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  const { brokers, root } = cluster;
  const found = missingBrokers(cluster);
  const since = await lostAt(reader, cluster, found.size);
  return [...found].slice(0, 10).map(([id, replicas]): Finding => ({
    kind: `broker ${id}`,
    tone: brokers.length === 0 ? 'danger' : 'warn',
    is: say(
      `Broker ${id} is not registered. It has replicas of ${counted(replicas, 'partition')}`,
      `Broker ${id} 未注册。它拥有 ${figure(replicas).zh} 个分区的副本`,
    ),
    next: say(
      'Start it on its host. If it is running, its log shows why it cannot reach ZooKeeper.',
      '请在其主机上启动它。如果它正在运行，其日志会说明为何无法连接 ZooKeeper。',
    ),
    since,
    command: harmless('kafka-server-start.sh -daemon config/server.properties'),
    path: joinPath(root, 'brokers/ids'),
    isBrief: true,
  }));
}

/** After a restart the old session still holds the id, and the new process cannot register (KAFKA-7165, KAFKA-14845). */
function staleSessions(reader: LensReader, { brokers }: Cluster): Finding[] {
  return brokers
    .filter(({ session }) => reader.isConnected(session) === false)
    .map(({ id, path }): Finding => ({
      kind: `held ${id}`,
      tone: 'warn',
      is: say(
        `Broker ${id} is registered by a session that has no connection`,
        `Broker ${id} 由一个没有连接的会话注册`,
      ),
      next: say(
        'The broker stopped or lost its network. Until the session expires, a restarted broker cannot register. The Sessions page shows when it expires.',
        '该 broker 已停止或失去网络。在会话过期前，重启的 broker 无法注册。“会话”页显示过期时间。',
      ),
      since: null,
      command: null,
      path,
      isBrief: true,
    }));
}

/** Every five minutes, Kafka moves leaders back if more than a tenth are not on their preferred broker. */
function notPreferred({ brokers, partitions, address }: Cluster): Finding[] {
  const alive = new Set(brokers.map(({ id }) => id));
  const led = partitions.filter(({ leader }) => leader >= 0);
  const moved = led.filter(({ replicas: [preferred], leader, inSync }) => {
    return (
      preferred !== undefined && leader !== preferred && alive.has(preferred) && inSync.includes(preferred)
    );
  });
  if (moved.length === 0 || moved.length * 10 < led.length) return [];
  return [
    {
      kind: 'notPreferred',
      tone: 'note',
      is: say(
        `${figure(moved.length).en} of ${counted(led.length, 'partition')} are not led by their preferred broker`,
        `${figure(led.length).zh} 个分区中有 ${figure(moved.length).zh} 个的 Leader 不是首选 broker`,
      ),
      next: say('To restore the preferred leaders:', '此命令将 Leader 移回：'),
      since: oldest(moved),
      command: harmless(
        shell`kafka-leader-election.sh --bootstrap-server ${address} --election-type preferred --all-topic-partitions`,
      ),
      path: first(moved),
    },
  ];
}

function reassignments({ topics, address }: Cluster): Finding[] {
  const moving = topics.filter(({ adding, removing }) =>
    [...adding.values(), ...removing.values()].some((ids) => ids.length > 0),
  );
  if (moving.length === 0) return [];
  const names = listSome(moving.map(({ name }) => shorten(name)));
  return [
    {
      kind: 'reassignment',
      tone: 'note',
      is: say(`Partitions of ${names.en} are being reassigned`, `正在重新分配 ${names.zh} 的分区`),
      next: say('To show the progress:', '此命令显示剩余部分：'),
      since: moving.reduce((least, { changedAt }) => Math.min(least, changedAt), Infinity),
      command: harmless(shell`kafka-reassign-partitions.sh --bootstrap-server ${address} --list`),
      path: moving[0]!.path,
    },
  ];
}

/** Partition problems come first, because clients notice them. */
export async function partitionFindings(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  return [
    ...offline(cluster),
    ...underReplicated(cluster),
    ...(cluster.isMigrating ? [] : [...(await missing(reader, cluster)), ...staleSessions(reader, cluster)]),
    ...reassignments(cluster),
    ...notPreferred(cluster),
  ];
}
