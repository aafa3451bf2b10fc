import type { LocalizedText } from '@/lib/base/localized-text';
import type { System } from '@/lib/api/applications/systems';
import { say } from './lens';

/** Names the owner of an ephemeral znode from its path below an application's root. Values are never used: they may be masked. */

export interface Registration {
  readonly name: LocalizedText;
  readonly path: string;
  readonly root: string;
}

/** The pattern matches the path below the root. Its groups are passed to the function. */
type Rule = readonly [RegExp, (...parts: string[]) => LocalizedText | string];

const instance = (product: string): Rule => [
  /^([^/]+)\/(?:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[^/]+:\d+)$/i,
  (service) => say(`${product} service ${service}`, `${product} 服务 ${service}`),
];

function dubboApplication(url: string): string {
  const name = /(?:%3F|%26)application%3D([\w.-]+)/i.exec(url)?.[1];
  return name === undefined ? '' : ` ${name}`;
}

const rules: Readonly<Partial<Record<System, readonly Rule[]>>> = {
  kafka: [[/^brokers\/ids\/(\d+)$/, (id) => `Kafka broker ${id}`]],
  // A lens reports the session with the replica's own path.
  clickhouse: [
    [/^replicas\/([^/]+)(?:\/is_active)?$/, (id) => say(`ClickHouse replica ${id}`, `ClickHouse 副本 ${id}`)],
  ],
  hbase: [
    [/^master$/, () => 'HBase Master'],
    [
      /^backup-masters\/([^/,]+)[^/]*$/,
      (host) => say(`HBase backup Master ${host}`, `HBase 备用 Master ${host}`),
    ],
    [/^rs\/([^/,]+)[^/]*$/, (host) => `HBase RegionServer ${host}`],
  ],
  solr: [[/^live_nodes\/([^/]+?)(?:_solr)?$/, (node) => `Solr ${node}`]],
  patroni: [[/^members\/([^/]+)$/, (member) => `Patroni ${member}`]],
  pulsar: [[/^loadbalance\/brokers\/([^/]+)$/, (broker) => `Pulsar broker ${broker}`]],
  bookkeeper: [[/^available\/(?:readonly\/)?([^/]+)$/, (bookie) => `Bookie ${bookie}`]],
  druid: [[/^internal-discovery\/([^/]+)\/([^/]+)$/, (role, host) => `Druid ${role.toLowerCase()} ${host}`]],
  hadoop: [[/^ActiveStandbyElectorLock$/, () => say('Hadoop active node', 'Hadoop Active 实例')]],
  flink: [[/^leader\/.+$/, () => 'Flink JobManager']],
  nifi: [[/^leaders\/.+$/, () => say('NiFi node', 'NiFi 实例')]],
  dubbo: [
    [
      /^[^/]+\/providers\/([^/]+)$/,
      (url) => say(`Dubbo provider${dubboApplication(url)}`, `Dubbo 提供者${dubboApplication(url)}`),
    ],
    [
      /^[^/]+\/consumers\/([^/]+)$/,
      (url) => say(`Dubbo consumer${dubboApplication(url)}`, `Dubbo 消费者${dubboApplication(url)}`),
    ],
    instance('Dubbo'),
  ],
  springcloud: [instance('Spring Cloud')],
  curator: [instance('Curator')],
};

const nameMax = 120;

/** The applications of a cluster, by their roots. */
export type Roots = ReadonlyMap<string, readonly System[]>;

/** Returns null if the znode is not a registration. The nearest root decides, because roots can be nested. */
export function registrationAt(roots: Roots, path: string): Registration | null {
  for (let cut = path.lastIndexOf('/'); cut >= 0; cut = cut === 0 ? -1 : path.lastIndexOf('/', cut - 1)) {
    const root = path.slice(0, cut) || '/';
    for (const [pattern, nameOf] of roots.get(root)?.flatMap((system) => rules[system] ?? []) ?? []) {
      const parts = pattern.exec(path.slice(cut + 1))?.slice(1);
      if (parts === undefined) continue;
      const name = nameOf(...parts);
      const { en, zh } = typeof name === 'string' ? say(name, name) : name;
      return { name: say(en.slice(0, nameMax), zh.slice(0, nameMax)), path, root };
    }
  }
  return null;
}
