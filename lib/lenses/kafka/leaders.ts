import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, shell } from '../command';
import { say, type Finding, type LocalizedText } from '../lens';
import { counted, joinSentences, listSome, shorten, shownNames } from '../phrases';
import {
  isOffline,
  oldestChange,
  partitionName,
  sourcesOf,
  toChange,
  topicSubject,
  type Cluster,
} from './cluster';
import type { Partition, Topic } from './partitions';

/** Partitions without a leader, and which election can give them one (Election.scala, PartitionStateMachine.scala). */

const brokerList = (ids: readonly number[]): LocalizedText => listSome([...new Set(ids)].map(String));

function electLine({ address }: Cluster, { topic, id }: Partition, type: string): string {
  return shell`kafka-leader-election.sh --bootstrap-server ${address} --election-type ${type} --topic ${topic.name} --partition ${id}`;
}

/** Only an unclean election can help if no in-sync replica is running, and it needs another replica that is. */
function withoutInSync(cluster: Cluster, partition: Partition): Pick<Finding, 'next' | 'command'> {
  const { inSync, replicas } = partition;
  const hasOther = replicas.some((id) => !cluster.isGone(id));
  const start = brokerList(inSync.length > 0 ? inSync : replicas);
  return {
    next: joinSentences(
      inSync.length > 0
        ? say(
            `Start broker ${start.en}, which has the newest data.`,
            `Broker ${start.zh} 的数据最新，请将其启动。`,
          )
        : say(`No replica is in sync. Check broker ${start.en}.`, `ISR 为空。请检查 Broker ${start.zh}。`),
      hasOther ? null : say('No registered broker has a replica.', '已注册的 Broker 上都没有此分区的副本。'),
      say(
        'Elect another replica only if that broker is permanently lost:',
        '只有确定该 Broker 无法恢复，才选举其他副本：',
      ),
    ),
    command: destructive(
      electLine(cluster, partition, 'unclean'),
      say('An unclean election can lose messages.', 'Unclean 选举可能丢失消息。'),
      { ...toChange(cluster), 'a registered broker has a replica': hasOther },
    ),
  };
}

function adviceFor(cluster: Cluster, partition: Partition): Pick<Finding, 'next' | 'command'> {
  const { inSync, replicas, namedLeader } = partition;
  const live = (ids: readonly number[]) => ids.filter((id) => !cluster.isGone(id));
  if (namedLeader === null) {
    const brokers = brokerList(replicas);
    const next =
      live(replicas).length > 0
        ? say(
            'The controller has not written its state. Read controller.log on the controller.',
            'Controller 还没有写入分区状态。请查看 Controller 上的 controller.log。',
          )
        : say(
            `It has no state, and gets none until broker ${brokers.en} is registered.`,
            `分区还没有状态，要等 Broker ${brokers.zh} 注册后才会生成。`,
          );
    return { next, command: null };
  }
  if (live(inSync).length === 0) return withoutInSync(cluster, partition);
  const ready = brokerList(live(inSync));
  const [preferred = -1] = replicas;
  return {
    next: say(
      `Broker ${ready.en} is in sync, but no controller has made it the leader. Read controller.log on the brokers. To elect the preferred replica:`,
      `Broker ${ready.zh} 在 ISR 中，但没有 Controller 将它选为 Leader。请查看各 Broker 的 controller.log。选举优先副本：`,
    ),
    command: harmless(electLine(cluster, partition, 'preferred'), {
      ...toChange(cluster),
      'the preferred replica is registered and in sync': live(inSync).includes(preferred),
    }),
  };
}

function offlineText(topic: Topic, found: readonly Partition[], isDown: boolean): LocalizedText {
  const name = shorten(topic.name);
  const names = listSome(found.map(partitionName));
  // A Chinese list that is cut already has the count.
  const whichZh =
    found.length > shownNames
      ? `${names.zh}分区没有 Leader`
      : `${found.length} 个分区没有 Leader：${names.zh}`;
  return isDown
    ? say(`Topic ${name} is down. No partition has a leader`, `Topic ${name} 不可用，所有分区都没有 Leader`)
    : say(
        `Topic ${name} is partly down. ${counted(found.length, 'partition has', 'partitions have')} no leader: ${names.en}`,
        `Topic ${name} 部分不可用，${whichZh}`,
      );
}

function offline(cluster: Cluster, topic: Topic, found: readonly Partition[]): Finding {
  const first = found[0]!;
  const isDown = found.length === topic.partitions.size;
  const { next, command } = adviceFor(cluster, first);
  const isStale = ({ namedLeader }: Partition): boolean => namedLeader !== null && namedLeader >= 0;
  const name = listSome([partitionName(first)]);
  return {
    kind: `offline ${topic.name}`,
    subject: topicSubject(topic),
    isDown,
    affected: found.length,
    tone: 'danger',
    is: offlineText(topic, found, isDown),
    next: joinSentences(
      say(
        'Kafka clients cannot produce to or consume from an offline partition.',
        '分区离线时，Kafka 客户端无法生产和消费。',
      ),
      found.length > 1 ? say(`The following applies to ${name.en}.`, `以下说明针对 ${name.zh}。`) : null,
      isStale(first)
        ? say(
            `Its state still names broker ${first.namedLeader}, which is not registered.`,
            `分区状态仍指向未注册的 Broker ${first.namedLeader}。`,
          )
        : null,
      next,
    ),
    // A stale state was written before the leader was lost.
    since: found.some(isStale) ? null : oldestChange(found),
    command,
    path: first.path,
    from: sourcesOf(cluster, found),
    isBrief: true,
  };
}

export function offlineTopics(cluster: Cluster): Finding[] {
  const topics = Map.groupBy(cluster.partitions.filter(isOffline), ({ topic }) => topic);
  return [...topics].map(([topic, found]) => offline(cluster, topic, found));
}

/** The controller refuses to change a state that a controller with a higher epoch wrote. */
function newerEpochs({ root, controller, partitions, isMigrating }: Cluster): Finding[] {
  const { epoch, mayMigrate } = controller;
  const found = partitions.filter((one) => epoch !== null && (one.epoch ?? 0) > epoch);
  if (found.length === 0 || isMigrating || mayMigrate) return [];
  const highest = found.reduce((most, one) => Math.max(most, one.epoch!), 0);
  const names = listSome(found.map(partitionName));
  return [
    {
      kind: 'epoch',
      subject: { name: 'controller epoch' },
      affected: found.length,
      tone: 'danger',
      is: say(
        `The controller epoch is ${epoch}, but the state of ${names.en} was written in epoch ${highest}`,
        `Controller epoch 为 ${epoch}，但 ${names.zh} 的状态是在 epoch ${highest} 写入的`,
      ),
      next: say(
        `The controller cannot change these leaders until controller_epoch is at least ${highest}. Check whether that znode was deleted or restored.`,
        `controller_epoch 达到 ${highest} 之前，Controller 无法切换这些分区的 Leader。请检查该节点是否曾被删除或恢复。`,
      ),
      since: null,
      command: null,
      path: joinPath(root, 'controller_epoch'),
      isBrief: true,
    },
  ];
}

function strayLeaders({ partitions }: Cluster): Finding[] {
  const found = partitions.filter(
    ({ topic, id, leader }) => !topic.isDeleted && leader >= 0 && !topic.partitions.get(id)?.includes(leader),
  );
  if (found.length === 0) return [];
  const names = listSome(found.map(partitionName));
  return [
    {
      kind: 'strayLeader',
      tone: 'warn',
      is: say(`The leader of ${names.en} is not one of its replicas`, `${names.zh} 的 Leader 不在副本列表中`),
      next: say(
        'The topic’s znode and the partition’s state disagree. Check whether one of them was edited or restored, and read controller.log.',
        'Topic 节点与分区状态不一致。请检查其中之一是否曾被修改或恢复，并查看 controller.log。',
      ),
      since: null,
      command: null,
      path: found[0]!.path,
      isBrief: true,
    },
  ];
}

export const stateFindings = (cluster: Cluster): Finding[] => [
  ...newerEpochs(cluster),
  ...strayLeaders(cluster),
];
