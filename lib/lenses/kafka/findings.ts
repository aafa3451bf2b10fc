import { joinPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import { say, type Finding, type LensReader } from '../lens';
import { counted, joinSentences, listSome, figure, shorten } from '../phrases';
import { addressFindings, persistentFindings } from '../references';
import { withSubjectLimit } from '../subjects';
import { brokerSubject, oldestChange, settingsOf, sourcesOf, toChange, type Cluster } from './cluster';
import { offlineTopics, stateFindings } from './leaders';
import type { Partition } from './partitions';
import { belowMinimum, laggingBrokers } from './replicas';

const first = (partitions: readonly Partition[]): string => partitions[0]!.path;

/** Newer releases cap the minimum at the number of replicas, and the znodes do not show the release. */
function impossibleMinimum(cluster: Cluster): Finding[] {
  const { root, topics } = cluster;
  const found = topics.filter(
    ({ minInSync, partitions, isDeleted }) =>
      !isDeleted && minInSync !== null && partitions.values().some(({ length }) => length < minInSync),
  );
  if (found.length === 0) return [];
  const names = listSome(found.map(({ name }) => name));
  return [
    {
      kind: 'minimum',
      tone: 'warn',
      is: say(
        `min.insync.replicas of ${names.en} is higher than the number of replicas`,
        `${names.zh} 的 min.insync.replicas 大于副本数`,
      ),
      next: say(
        'Older Kafka releases reject all writes with acks=all to such a topic. Add replicas, or lower the setting.',
        '旧版 Kafka 会拒绝这类 Topic 上所有 acks=all 的写入。请增加副本，或调小此配置。',
      ),
      since: null,
      command: null,
      path: found[0]!.path,
      from: [...found.map(({ path }) => path), ...settingsOf(root), ...sourcesOf(cluster, [])],
    },
  ];
}

/** Returns the unregistered brokers that have replicas, with the number of their replicas. */
export function missingBrokers({ topics, isGone }: Cluster): Map<number, number> {
  const missing = new Map<number, number>();
  for (const { partitions, isDeleted } of topics) {
    if (isDeleted) continue;
    for (const replicas of partitions.values())
      for (const id of replicas) if (isGone(id)) missing.set(id, (missing.get(id) ?? 0) + 1);
  }
  return new Map([...missing].sort(([left], [right]) => left - right));
}

/** The last change below `brokers/ids` is the loss of the missing broker, unless another broker registered later. */
async function lostAt(
  reader: LensReader,
  { root, brokers }: Cluster,
  missing: number,
): Promise<number | null> {
  const [ids = null] = await reader.someStats([joinPath(root, 'brokers/ids')]);
  if (ids === null || missing !== 1 || brokers.some(({ czxid }) => czxid === ids.pzxid)) return null;
  return reader.timeOfZxid(ids.pzxid);
}

async function missing(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  const { brokers, root, topics, isWhole } = cluster;
  const found = missingBrokers(cluster);
  const since = await lostAt(reader, cluster, found.size);
  const used = new Set(topics.flatMap(({ partitions }) => [...partitions.values()].flat()));
  // A broker that loses meta.properties can come back with a generated id, and then has no replica.
  const unused = brokers.filter(({ id }) => isWhole && !used.has(id)).map(({ id }) => String(id));
  const others = listSome(unused);
  // One topic with a replica shows that the broker is needed, so no other unread topic puts its end in doubt.
  const topicOn = (id: number) =>
    topics.find(
      ({ isDeleted, partitions }) => !isDeleted && partitions.values().some((ids) => ids.includes(id)),
    )!;
  return [...found].map(([id, replicas]): Finding => ({
    kind: `broker ${id}`,
    subject: brokerSubject(cluster, id),
    isDown: true,
    affected: replicas,
    tone: cluster.registered === 0 ? 'danger' : 'warn',
    is: say(
      `Broker ${id} is down. ${counted(replicas, 'partition lacks', 'partitions lack')} a replica`,
      `Broker ${id} 已离线，${figure(replicas).zh} 个分区缺少副本`,
    ),
    next: joinSentences(
      unused.length === 0
        ? null
        : say(
            `Broker ${others.en} is registered, but has no replica. If that is the same server with a new id, set its id back to ${id} (broker.id and meta.properties).`,
            `Broker ${others.zh} 已注册，但没有任何副本。如果是同一个 Broker 换了 ID，请把 ID 改回 ${id}（broker.id 和 meta.properties）。`,
          ),
      say(
        `Broker ${id} is not registered in ZooKeeper. If it is running, its log shows why. If it is stopped, start it on its host:`,
        `Broker ${id} 未在 ZooKeeper 中注册。如果仍在运行，可从日志查看原因。如果已停止，请在所在主机上启动：`,
      ),
    ),
    since,
    command: harmless('kafka-server-start.sh -daemon config/server.properties', {
      'it cannot be running with another id': brokers.every((one) => used.has(one.id)),
    }),
    path: joinPath(root, 'brokers/ids'),
    from: [topicOn(id).path, ...sourcesOf(cluster, [])],
    isBrief: true,
  }));
}

function registrations({ brokers }: Cluster): Finding[] {
  const named = brokers.flatMap(({ id, address, path, session }) =>
    address === null ? [] : [{ name: `broker ${id}`, address, path, session }],
  );
  return [
    ...persistentFindings(say('A broker', '有 Broker'), named),
    ...addressFindings(named, 'advertised.listeners'),
  ];
}

/** After a restart the old session still holds the id, and the new process cannot register (KAFKA-7165, KAFKA-14845). */
function staleSessions(reader: LensReader, cluster: Cluster): Finding[] {
  return cluster.brokers
    .filter(({ session }) => session !== 0n && reader.isConnected(session) === false)
    .map(({ id, path }): Finding => ({
      kind: `held ${id}`,
      subject: brokerSubject(cluster, id),
      tone: 'warn',
      is: say(
        `Broker ${id} is registered by a session that has no connection`,
        `注册 Broker ${id} 的会话已断开连接`,
      ),
      next: say(
        'The broker stopped or lost its network. Until the session expires, a restarted broker cannot register. The Clients page shows when it expires.',
        'Broker 已停止或网络中断。会话过期之前，Broker 即使重启也无法注册。过期时间见“客户端”页面。',
      ),
      since: null,
      command: null,
      path,
      isBrief: true,
    }));
}

/** Every five minutes, Kafka moves leaders back if more than a tenth are not on their preferred broker. */
function notPreferred(cluster: Cluster): Finding[] {
  const { brokers, partitions, address } = cluster;
  const alive = new Set(brokers.map(({ id }) => id));
  const led = partitions.filter(({ leader }) => leader >= 0);
  const moved = led.filter(({ replicas: [preferred], leader, inSync }) => {
    return (
      preferred !== undefined && leader !== preferred && alive.has(preferred) && inSync.includes(preferred)
    );
  });
  if (!cluster.isWhole || moved.length === 0 || moved.length * 10 < led.length) return [];
  return [
    {
      kind: 'notPreferred',
      tone: 'note',
      is: say(
        `${figure(moved.length).en} of ${counted(led.length, 'partition')} are not led by their preferred broker`,
        `${figure(led.length).zh} 个分区中，有 ${figure(moved.length).zh} 个的 Leader 不是优先副本`,
      ),
      next: say(
        'The load may be uneven. To restore the preferred leaders:',
        '负载可能不均衡。把 Leader 切回优先副本：',
      ),
      since: oldestChange(moved),
      command: harmless(
        shell`kafka-leader-election.sh --bootstrap-server ${address} --election-type preferred --all-topic-partitions`,
        toChange(cluster),
      ),
      path: first(moved),
    },
  ];
}

function reassignments(cluster: Cluster): Finding[] {
  const { topics, address, isGone } = cluster;
  const moving = topics.filter(({ adding, removing }) =>
    [...adding.values(), ...removing.values()].some((ids) => ids.length > 0),
  );
  if (moving.length === 0) return [];
  const names = listSome(moving.map(({ name }) => shorten(name)));
  const gone = [...new Set(moving.flatMap(({ adding }) => [...adding.values()].flat()))].filter(isGone);
  const targets = listSome(gone.map(String));
  return [
    {
      kind: 'reassignment',
      tone: gone.length > 0 ? 'warn' : 'note',
      is: say(`Partitions of ${names.en} are being reassigned`, `${names.zh} 正在执行分区重分配`),
      next:
        gone.length > 0
          ? say(
              `The reassignment cannot finish, because broker ${targets.en} is not registered. Start that broker, or cancel the reassignment. To list it:`,
              `Broker ${targets.zh} 未注册，重分配无法完成。请启动该 Broker，或取消重分配。查看重分配任务：`,
            )
          : say(
              'It ends when the new replicas are in sync. To show the progress:',
              '新副本完成同步后，重分配就会结束。查看进度：',
            ),
      since: moving.reduce((least, { changedAt }) => Math.min(least, changedAt), Infinity),
      command: harmless(
        shell`kafka-reassign-partitions.sh --bootstrap-server ${address} --list`,
        toChange(cluster),
      ),
      path: moving[0]!.path,
    },
  ];
}

/** Partition problems come first, because clients notice them. */
export async function partitionFindings(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  return [
    ...withSubjectLimit(reader, 'topics', [...offlineTopics(cluster), ...belowMinimum(cluster)]),
    ...stateFindings(cluster),
    ...(await missing(reader, cluster)),
    ...laggingBrokers(cluster),
    ...(cluster.isMigrating ? [] : staleSessions(reader, cluster)),
    ...registrations(cluster),
    ...impossibleMinimum(cluster),
    ...reassignments(cluster),
    ...notPreferred(cluster),
  ];
}
