import type { Random } from '../sim/random';
import { znode, type CompanyZnode } from '../support/company-data';
import type { Planted } from '../support/lens-tree';
import { broker, kafkaOf, topicOf } from '../support/lens-trees/kafka';
import { pickSkewed } from './applications';
import { topicName } from './names';
import type { Sizes } from './sizes';

export interface Topic {
  readonly name: string;
  /** The replicas of each partition. The first is the leader. */
  readonly partitions: number[][];
}

export const kafkaRoot = '/kafka';
export const brokerIds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
export const brokerHost = (id: number): string => `kafka-${id}`;

export function kafkaTopics(random: Random, sizes: Sizes): Topic[] {
  const topics = Array.from({ length: sizes.topics }, (_, at): Topic => ({
    name: topicName(at),
    partitions: [],
  }));
  let count = 0;
  const addThreePartitions = ({ partitions }: Topic): void => {
    const end = Math.min(count + 3, sizes.partitions);
    for (; count < end; count += 1)
      partitions.push([0, 1, 2].map((step) => ((count + step) % sizes.brokers) + 1));
  };
  topics.forEach(addThreePartitions);
  while (count < sizes.partitions) addThreePartitions(pickSkewed(random, topics));
  return topics;
}

export function kafkaZnodes(topics: readonly Topic[], brokers: number): CompanyZnode[] {
  const config = { 'min.insync.replicas': '2', 'retention.ms': '604800000' };
  const ids = brokerIds(brokers);
  const hosts = new Map(ids.map((id) => [broker(id).owner, brokerHost(id)]));
  const trees = topics.map(({ name, partitions }) => topicOf(name, { partitions, config }));
  return Object.entries(kafkaOf(ids, trees)).map(([path, one]) => {
    if (one === null || typeof one === 'string') return znode(`${kafkaRoot}${path}`, one);
    const { data, owner } = one as Planted;
    return znode(`${kafkaRoot}${path}`, data, hosts.get(owner));
  });
}
