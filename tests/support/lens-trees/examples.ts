import { gzipSync } from 'node:zlib';
import type { System } from '@/lib/api/applications/systems';
import { recordedTree, type Health } from './recorded';

export interface Example {
  readonly system: System;
  readonly root: string;
  /** Text fragments that the report for the broken tree must contain. */
  readonly en: string;
  readonly zh: string;
  readonly command: string | null;
}

const byName: Readonly<Record<System, readonly [string, string, string, string | null]>> = {
  clickhouse: ['/clickhouse/tables/01/hits', 'is not active', '不活跃', "SYSTEM DROP REPLICA 'r2'"],
  kafka: ['/kafka', 'Topic orders is down', 'Topic orders 不可用', '--election-type unclean'],
  curator: ['/services', 'billing has no registered instance', 'billing 没有已注册的实例', null],
  dubbo: ['/dubbo', 'stock has no provider', 'stock 没有提供者', null],
  springcloud: [
    '/services',
    'billing has no instance in service',
    '所有实例都已下线',
    '/actuator/serviceregistry',
  ],
  solr: [
    '/solr',
    'orders has no leader for shard1',
    'orders 的分片 shard1 没有 Leader',
    'action=FORCELEADER',
  ],
  hbase: ['/hbase', 'has no active master', '没有 Active Master', 'hbase-daemon.sh start master'],
  hadoop: ['/hadoop-ha/prod', 'nn1 is not fenced', 'nn1 尚未隔离', 'haadmin -getServiceState nn1'],
  patroni: [
    '/service/batman',
    'No member of batman is running',
    '没有正在运行的实例',
    'systemctl start patroni',
  ],
  pulsar: ['', 'No Pulsar broker is running', '没有正在运行的 Pulsar Broker', 'pulsar-daemon start broker'],
  bookkeeper: ['/ledgers', '1 ledger has too few copies', 'Ledger 副本不足', 'listunderreplicated'],
  nifi: ['/nifi', 'No NiFi node', '没有 NiFi 实例', 'nifi.sh start'],
  druid: ['/druid', 'no leading overlord', 'overlord 没有 Leader', 'run-druid'],
  flink: ['/flink/default', 'No JobManager is running', '没有正在运行的 JobManager', 'jobmanager.sh start'],
};

export const examples: readonly Example[] = Object.entries(byName).map(
  ([system, [root, en, zh, command]]) => ({ system: system as System, root, en, zh, command }),
);

type ExampleTree = ReturnType<typeof recordedTree>;

/** Druid does not run in the tests. Its tree follows ZkPathsConfig.java, CuratorDruidNodeAnnouncer.java and docs/design/zookeeper.md. */
function druidTree(health: Health): ExampleTree {
  const server = (role: string, host: string): ExampleTree => ({
    [`/druid/internal-discovery/${role.toUpperCase()}/${host}:8081`]: {
      owner: 1n,
      data: gzipSync(JSON.stringify({ druidNode: { host, plaintextPort: 8081 }, nodeType: role })),
    },
  });
  const leader = (role: string, host: string): ExampleTree => ({
    ...server(role, host),
    [`/druid/${role}/_${role.toUpperCase()}/latch-0000000000`]: {
      owner: 1n,
      data: Buffer.from(`http://${host}:8081`),
    },
  });
  return {
    '/druid/internal-discovery/PEON': { data: new Uint8Array() },
    '/druid/internal-discovery/OVERLORD': { data: new Uint8Array() },
    ...server('historical', 'data1'),
    ...leader('coordinator', 'master1'),
    ...(health === 'healthy' ? leader('overlord', 'master2') : {}),
  };
}

export const exampleTree = (system: System, health: Health): ExampleTree =>
  system === 'druid' ? druidTree(health) : recordedTree(system, health);
