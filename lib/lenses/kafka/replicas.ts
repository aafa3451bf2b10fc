import { harmless, shell } from '../command';
import { say, type Finding } from '../lens';
import { counted, figure, listSome, shorten } from '../phrases';
import {
  brokerSubject,
  isUnderReplicated,
  oldestChange,
  partitionName,
  settingsOf,
  sourcesOf,
  topicSubject,
  toRead,
  type Cluster,
} from './cluster';
import type { Partition } from './partitions';

/** Replicas that are out of sync. They are a problem of their broker, and also of a topic once it rejects writes. */

/** In-sync replicas above the minimum. The minimum is capped at the number of replicas (effectiveMinIsr). */
function spareOf({ topic, replicas, inSync }: Partition): number | null {
  return topic.minInSync === null ? null : inSync.length - Math.min(topic.minInSync, replicas.length);
}

function commonOf(cluster: Cluster, partitions: readonly Partition[], option: string) {
  return {
    affected: partitions.length,
    since: oldestChange(partitions),
    command: harmless(
      shell`kafka-topics.sh --bootstrap-server ${cluster.address} --describe ${option}`,
      toRead(cluster),
    ),
    path: partitions[0]!.path,
    from: [...sourcesOf(cluster, partitions), ...settingsOf(cluster.root)],
    isBrief: true,
  } satisfies Partial<Finding>;
}

export function belowMinimum(cluster: Cluster): Finding[] {
  const below = cluster.partitions.filter((one) => isUnderReplicated(one) && (spareOf(one) ?? 0) < 0);
  return [...Map.groupBy(below, ({ topic }) => topic)].map(([topic, own]): Finding => ({
    ...commonOf(cluster, own, '--under-min-isr-partitions'),
    kind: `belowMinimum ${topic.name}`,
    subject: topicSubject(topic),
    tone: 'danger',
    is: say(
      `Topic ${shorten(topic.name)} rejects writes with acks=all. ${counted(own.length, 'partition has', 'partitions have')} fewer replicas in sync than min.insync.replicas`,
      `Topic ${shorten(topic.name)} 拒绝 acks=all 的写入，${figure(own.length).zh} 个分区的 ISR 副本数低于 min.insync.replicas`,
    ),
    next: say('Start the missing brokers. To list the partitions:', '请启动离线的 Broker。列出这些分区：'),
  }));
}

function atMinimum(cluster: Cluster, id: number, found: readonly Partition[]): Finding {
  const names = listSome(found.map(partitionName));
  return {
    ...commonOf(cluster, found, '--at-min-isr-partitions'),
    kind: `atMinimum ${id}`,
    subject: brokerSubject(cluster, id),
    tone: 'warn',
    is: say(
      `Broker ${id} leaves ${counted(found.length, 'partition')} with only min.insync.replicas in sync: ${names.en}`,
      `Broker ${id} 不在 ISR 中，${figure(found.length).zh} 个分区的 ISR 副本数已降至 min.insync.replicas：${names.zh}`,
    ),
    next: say(
      'If one more replica fails, producers with acks=all cannot write to these partitions. To list them:',
      '再有一个副本故障，acks=all 的生产者就无法写入这些分区。列出这些分区：',
    ),
  };
}

function outOfSync(cluster: Cluster, id: number, found: readonly Partition[]): Finding {
  const names = listSome(found.map(partitionName));
  return {
    ...commonOf(cluster, found, '--under-replicated-partitions'),
    kind: `underReplicated ${id}`,
    subject: brokerSubject(cluster, id),
    tone: 'warn',
    is: say(
      `Broker ${id} is out of sync. ${counted(found.length, 'partition is', 'partitions are')} under-replicated: ${names.en}`,
      `Broker ${id} 同步落后，${figure(found.length).zh} 个分区副本不足：${names.zh}`,
    ),
    next: say(
      'It has just started, is stuck, or is too slow to keep up. To list the partitions:',
      '可能是 Broker 刚启动、卡住，或同步跟不上。列出这些分区：',
    ),
    from: sourcesOf(cluster, found),
  };
}

/** The finding about a broker that is down already counts its partitions. */
export function laggingBrokers(cluster: Cluster): Finding[] {
  const missing = cluster.partitions
    .filter(isUnderReplicated)
    .flatMap((one) => one.replicas.filter((id) => !one.inSync.includes(id)).map((id) => ({ id, one })));
  return [...Map.groupBy(missing, ({ id }) => id)]
    .sort(([left], [right]) => left - right)
    .flatMap(([id, own]) => {
      const partitions = own.map(({ one }) => one);
      const withoutSpare = partitions.filter((one) => spareOf(one) === 0);
      return [
        ...(cluster.isGone(id) ? [] : [outOfSync(cluster, id, partitions)]),
        ...(withoutSpare.length === 0 ? [] : [atMinimum(cluster, id, withoutSpare)]),
      ];
    });
}
