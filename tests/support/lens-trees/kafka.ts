import type { Planted, Tree } from '../lens-tree';

/**
 * Kafka's znodes, based on core/src/main/scala/kafka/zk/ZkData.scala (3.9): BrokerIdZNode, TopicZNode,
 * TopicPartitionStateZNode, ControllerZNode.
 */

export const broker = (id: number, owner = BigInt(100 + id)): Planted => ({
  owner,
  data: {
    version: 5,
    host: null,
    port: -1,
    jmx_port: -1,
    timestamp: '1768476000000',
    endpoints: [`SSL://kafka${id}:9093`],
    listener_security_protocol_map: { SSL: 'SSL' },
    rack: `rack-${id}`,
    features: {},
  },
});

export interface TopicOptions {
  /** Replicas by partition. */
  readonly partitions: readonly (readonly number[])[];
  /** The leader and in-sync replicas by partition. By default all replicas are in sync. */
  readonly states?: Readonly<Record<number, { leader: number; isr: readonly number[]; at?: number }>>;
  readonly adding?: Readonly<Record<string, readonly number[]>>;
  readonly config?: Readonly<Record<string, string>>;
}

export function topicOf(name: string, options: TopicOptions): Tree {
  const { partitions, states = {}, adding = {}, config = {} } = options;
  const path = `/brokers/topics/${name}`;
  const tree: Record<string, Planted | string> = {
    [path]: {
      data: {
        version: 3,
        topic_id: 'kd1Tb3KfRXOSe1mDqpXoLA',
        partitions: Object.fromEntries(partitions.map((replicas, id) => [id, replicas])),
        adding_replicas: adding,
        removing_replicas: {},
      },
    },
    [`/config/topics/${name}`]: { data: { version: 1, config } },
  };
  partitions.forEach((replicas, id) => {
    const { leader = replicas[0]!, isr = replicas, at } = states[id] ?? {};
    const data = { controller_epoch: 3, leader, version: 1, leader_epoch: 5, isr };
    tree[`${path}/partitions/${id}/state`] = { data, at };
  });
  return tree;
}

export function kafkaOf(brokers: readonly number[], topics: readonly Tree[], more: Tree = {}): Tree {
  const tree: Tree = {
    '/admin/delete_topics': null,
    '/brokers/ids': null,
    '/brokers/seqid': null,
    '/brokers/topics': null,
    '/cluster/id': '{"version":"1","id":"JrmvFGFXRaKPvqEPHIHsRA"}',
    '/config/brokers': null,
    '/config/changes': null,
    '/config/users': null,
    '/consumers': null,
    '/controller_epoch': '3',
    '/feature': '{"features":{},"version":2,"status":1}',
    '/isr_change_notification': null,
    '/latest_producer_id_block': '{"version":1,"broker":1,"block_start":"0","block_end":"999"}',
    '/log_dir_event_notification': null,
    '/controller': {
      owner: 101n,
      data: { version: 2, brokerid: brokers[0] ?? 1, timestamp: '1768476000000', kraftControllerEpoch: -1 },
    },
  };
  const ids = Object.fromEntries(brokers.map((id) => [`/brokers/ids/${id}`, broker(id)]));
  return Object.assign({}, tree, ids, ...topics, more) as Tree;
}
