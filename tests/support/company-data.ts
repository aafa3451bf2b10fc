/**
 * The invented znodes of a shop, as Dubbo, Spring Cloud, Kafka and Solr write them: long names, Chinese comments and a
 * protected subtree. The sample's short names hide most faults of a page, so look at a page with these too.
 */
export interface CompanyZnode {
  readonly path: string;
  readonly value: string | Buffer | null;
  /** The host whose session owns an ephemeral. */
  readonly owner?: string;
}

const modules = {
  order: ['OrderQuery', 'OrderCreate', 'OrderCancel', 'OrderRefund', 'Cart', 'Invoice'],
  pay: ['Payment', 'PaymentQuery', 'Refund', 'Settlement'],
  user: ['User', 'UserQuery', 'UserAddress', 'Member', 'Login'],
  item: ['Item', 'ItemQuery', 'Stock', 'Category', 'Brand'],
  // Two modules have a RefundService.
  logistics: ['Delivery', 'Tracking', 'Warehouse', 'Refund'],
} as const;
export type Module = keyof typeof modules;
const moduleNames = Object.keys(modules) as Module[];

export const startedAt = Date.UTC(2026, 11, 28, 5, 15);
export const interfaceOf = (module: Module, name: string): string =>
  `com.example.mall.${module}.api.service.${name}Service`;
export const hostsOf = (module: Module): string[] =>
  [11, 12, 13].map((host) => `10.20.${moduleNames.indexOf(module) + 1}.${host}`);

export const znode = (path: string, value: unknown = '', owner?: string): CompanyZnode => ({
  path,
  value:
    typeof value === 'string' || value === null || Buffer.isBuffer(value) ? value : JSON.stringify(value),
  ...(owner !== undefined && { owner }),
});

/** Dubbo sorts the parameters. */
export function urlName(
  base: string,
  parameters: Readonly<Record<string, string | number | boolean>>,
): string {
  const pairs = Object.entries(parameters).map(([key, value]) => `${key}=${value}`);
  return encodeURIComponent(`${base}?${pairs.sort().join('&')}`);
}

function dubboService(module: Module, name: string): CompanyZnode[] {
  const service = interfaceOf(module, name);
  const folder = `/dubbo/${service}`;
  const hosts = hostsOf(module);
  const common = { dubbo: '2.0.2', interface: service, methods: 'create,getById,list', release: '3.1.11' };
  const provider = (host: string, index: number, group: string, version: string, weight: number | null) => {
    const name = urlName(`dubbo://${host}:20880/${service}`, {
      ...common,
      anyhost: true,
      application: `mall-${module}`,
      deprecated: false,
      dynamic: true,
      generic: false,
      group,
      pid: 2211 + index,
      revision: version,
      side: 'provider',
      timeout: 3000,
      version,
      timestamp: startedAt + index * 61_234,
      ...(weight !== null && { weight }),
    });
    return znode(`${folder}/providers/${name}`, host, host);
  };
  const consumer = (caller: Module) => {
    const host = hostsOf(caller)[0]!;
    const name = urlName(`consumer://${host}/${service}`, {
      ...common,
      application: `mall-${caller}`,
      category: 'consumers',
      check: false,
      group: 'prod',
      pid: 2211,
      side: 'consumer',
      sticky: false,
      timestamp: startedAt + 5_678,
      version: '1.0.0',
    });
    return znode(`${folder}/consumers/${name}`, host, host);
  };
  const callers = moduleNames.filter((other) => other !== module);
  return [
    ...['providers', 'consumers', 'configurators', 'routers'].map((list) =>
      znode(`${folder}/${list}`, hosts[0]),
    ),
    // A provider omits the default weight.
    ...hosts.map((host, index) => provider(host, index, 'prod', '1.0.0', [100, 50, null][index] ?? null)),
    ...(name === 'OrderQuery' ? [provider(hosts[0]!, 0, 'gray', '1.1.0', 10)] : []),
    ...callers.slice(name.length % 3, (name.length % 3) + 2).map(consumer),
    znode(`/dubbo/mapping/${service}`, `mall-${module}`),
    znode(`/dubbo/metadata/${service}/1.0.0/prod/provider/mall-${module}`, {
      parameters: { side: 'provider', interface: service },
      canonicalName: service,
      methods: [{ name: 'getById', parameterTypes: ['java.lang.Long'], returnType: 'com.example.Result' }],
    }),
  ];
}

/** An instance as Curator's discovery stores it. `fields` replace the defaults. */
export function instance(
  name: string,
  id: string,
  address: string,
  port: number,
  payload: object,
  fields: object = {},
): CompanyZnode {
  const rest = { registrationTimeUTC: startedAt + 123, serviceType: 'DYNAMIC', uriSpec: null };
  const value = { name, id, address, port, sslPort: null, payload, ...rest, ...fields };
  return znode(`/services/${name}/${id}`, value, address);
}

const dubboInstance = (module: Module, host: string) =>
  instance(`mall-${module}`, `${host}:20880`, host, 20880, {
    '@class': 'org.apache.dubbo.registry.zookeeper.ZookeeperInstance',
    id: `${host}:20880`,
    name: `mall-${module}`,
    metadata: {
      'dubbo.endpoints': '[{"port":20880,"protocol":"dubbo"}]',
      'dubbo.metadata.revision': '5c1e0b7a9d3f4e26b8a1c07d92f3e4a5',
      'dubbo.metadata.storage-type': 'local',
    },
  });

export const gateways = {
  '51dc4f7d-0b3a-4c55-9d0e-6a1f2b7c8e90': '10.20.9.1',
  '7f71b6ca-93e2-4d18-8c47-0d5e3a9b1f26': '10.20.9.2',
  'c2a9e804-5f6b-47d3-b1e8-94c07d2a6f35': '10.20.9.3',
} as const;

const springInstances = Object.entries(gateways).map(([id, address], index) =>
  instance('gateway', id, address, 8080, {
    '@class': 'org.springframework.cloud.zookeeper.discovery.ZookeeperInstance',
    id: 'gateway',
    name: 'gateway',
    metadata: { instance_status: index < 2 ? 'UP' : 'OUT_OF_SERVICE', zone: index < 1 ? 'a' : 'b' },
  }),
);

const settingsOf = (module: Module) =>
  Object.entries({
    'server.port': '8080',
    'spring.datasource.url': `jdbc:mysql://db-old.mall.internal:3306/${module}?useUnicode=true&characterEncoding=utf8&serverTimezone=Asia/Shanghai`,
    'spring.datasource.username': module,
    'spring.datasource.password': 'example-pass',
    'spring.datasource.hikari.maximum-pool-size': '20',
    'spring.redis.host': 'redis.mall.internal',
    'logging.level.root': 'INFO',
    'feature.newCheckout': 'false',
    'notice.text': '系统将于今晚维护',
  }).flatMap(([key, value]) =>
    ['', ',prod'].map((profile) => znode(`/config/mall-${module}${profile}/${key}`, value)),
  );

const applicationYaml = `# 公共配置
spring:
  datasource:
    # 主库地址，切换前请通知 DBA
    url: jdbc:mysql://db-old.mall.internal:3306/mall
    hikari:
      maximum-pool-size: 20 # 连接池上限
  redis:
    cluster:
      nodes: [r1:6379, r2:6379]
logging:
  level:
    root: INFO
`;

const files = [
  znode('/config/application/application.yml', applicationYaml),
  znode('/config/gateway/routes.json', {
    routes: moduleNames.map((id, order) => ({ id, uri: `lb://mall-${id}`, order, enabled: true })),
    limit: { qps: 500, burst: 1000 },
  }),
  znode('/dubbo/config/dubbo/dubbo.properties', '# 全局配置\ndubbo.consumer.timeout=3000\n'),
  znode('/misc/counter', Buffer.from('0000000000000029', 'hex')),
  znode('/misc/nothing', null),
];

const broker = (id: number) => {
  const host = `kafka-${id}.mall.internal`;
  const listeners = { listener_security_protocol_map: { PLAINTEXT: 'PLAINTEXT' }, jmx_port: -1 };
  const address = { endpoints: [`PLAINTEXT://${host}:9092`], host, port: 9092, rack: `rack-${id % 2}` };
  const value = { ...listeners, ...address, timestamp: String(startedAt), version: 5 };
  return znode(`/kafka/brokers/ids/${id}`, value, host);
};

function topic(name: string): CompanyZnode[] {
  const replicas = (first: number) => [0, 1, 2].map((step) => ((first + step) % 3) + 1);
  const partitions = [0, 1, 2].map(replicas);
  return [
    znode(`/kafka/brokers/topics/${name}`, { version: 2, partitions: Object.assign({}, partitions) }),
    znode(`/kafka/config/topics/${name}`, { version: 1, config: { 'retention.ms': '604800000' } }),
    ...partitions.map((isr, partition) => {
      const state = { controller_epoch: 7, leader: isr[0], version: 1, leader_epoch: 3, isr };
      return znode(`/kafka/brokers/topics/${name}/partitions/${partition}/state`, state);
    }),
  ];
}

const controller = { version: 1, brokerid: 1, timestamp: String(startedAt) };
const kafka = [
  ...[1, 2, 3].map(broker),
  znode('/kafka/controller', controller, 'kafka-1.mall.internal'),
  znode('/kafka/controller_epoch', '7'),
  znode('/kafka/cluster/id', { version: '1', id: 'Zk3mQ8vTR0a5n2LxYb7wCg' }),
  ...['admin/delete_topics', 'isr_change_notification', 'config/changes', 'brokers/seqid', 'consumers'].map(
    (path) => znode(`/kafka/${path}`, null),
  ),
  ...moduleNames.flatMap((module) =>
    ['created', 'updated', 'deleted', 'retry', 'dlq'].flatMap((event) => topic(`mall.${module}.${event}`)),
  ),
];

const replica = { core: 'items_shard1_replica_n1', node_name: 'solr-1:8983_solr', state: 'active' };
const replicas = { core_node2: { ...replica, type: 'NRT', leader: 'true' } };
const shards = { shard1: { range: '80000000-7fffffff', state: 'active', replicas } };
const solr = [
  znode(
    '/solr/configs/items/solrconfig.xml',
    '<?xml version="1.0" encoding="UTF-8" ?>\n<config>\n  <!-- 商品搜索 -->\n  <luceneMatchVersion>9.4</luceneMatchVersion>\n</config>\n',
  ),
  znode('/solr/configs/items/synonyms.txt', '手机,移动电话\n电脑,计算机\n'),
  znode('/solr/live_nodes/solr-1:8983_solr', null, 'solr-1'),
  znode(
    '/solr/collections/items/state.json',
    JSON.stringify({ items: { configName: 'items', shards } }, null, 2),
  ),
];

/** A parent that is not listed has an empty value. */
export const companyZnodes: readonly CompanyZnode[] = [
  ...moduleNames.flatMap((module) => [
    ...modules[module].flatMap((name) => dubboService(module, name)),
    ...hostsOf(module).map((host) => dubboInstance(module, host)),
    ...settingsOf(module),
  ]),
  ...springInstances,
  ...files,
  ...kafka,
  ...solr,
];

/** Only this digest user may read or change these. */
export const protectedUser = { name: 'pay', password: 'example' };
export const protectedZnodes = [
  znode('/secure'),
  znode('/secure/merchant.key', 'abc123'),
  znode('/secure/channels', { alipay: true }),
];
