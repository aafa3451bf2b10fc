import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { createFlags } from '@/lib/protocol/proto';
import { sampleNodes } from '@/lib/services/tree/edit/sample-tree';
import {
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  seenIn,
  sentences,
  type Tree,
} from '../../support/lens-tree';

/** Bytes that the systems' own classes wrote, by path. */
const samples = new Map(
  readFileSync(path.join(import.meta.dirname, '../data/values/products/samples.tsv'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t'))
    .map(([at, , , digits]) => [at!, new Uint8Array(Buffer.from(digits!, 'hex'))] as const),
);
const sample = (part: string): Uint8Array => [...samples].find(([at]) => at.includes(part))![1];

describe('Curator, Dubbo and Spring Cloud', () => {
  const id = (digit: number) => `0000000${digit}-1111-4222-8333-444444444444`;
  // x-discovery: ServiceInstance.java, InstanceSerializer.
  const instance = (name: string, own: string, address: string, payload: object | null = null) => ({
    owner: 1n,
    data: {
      name,
      id: own,
      address,
      port: 8080,
      sslPort: null,
      payload,
      registrationTimeUTC: 1,
      serviceType: 'DYNAMIC',
    },
  });

  test('detects three kinds of services at one root', async () => {
    const spring = {
      '@class': 'org.springframework.cloud.zookeeper.discovery.ZookeeperInstance',
      id: 'a',
      metadata: {},
    };
    const dubbo = {
      '@class': 'org.apache.dubbo.registry.zookeeper.ZookeeperInstance',
      metadata: { 'dubbo.endpoints': '[]' },
    };
    const seen = await seenIn({
      [`/services/plain/${id(1)}`]: instance('plain', id(1), '10.0.0.1'),
      [`/services/boot/${id(2)}`]: instance('boot', id(2), '10.0.0.2', spring),
      '/services/stock/10.0.0.3:20880': instance('stock', '10.0.0.3:20880', '10.0.0.3', dubbo),
    });
    expect(seen.map(({ system, root }) => `${system} ${root}`).sort()).toEqual([
      'curator /services',
      'dubbo /services',
      'springcloud /services',
    ]);
    expect(seen.every(({ findings }) => findings.length === 0)).toBe(true);
  });

  test('reports a service without an instance', async () => {
    const seen = await onlySeen({
      [`/app/services/a/${id(1)}`]: instance('a', id(1), '10.0.0.1'),
      '/app/services/b': null,
    });
    expect(sentences(seen)).toEqual(['b has no registered instance. Clients cannot find it']);
    expect(seen.names?.get(`/app/services/a/${id(1)}`)).toBe('10.0.0.1:8080');
  });

  test('does not detect a service from instance-like names alone', async () => {
    expect(await seenIn({ [`/users/ann/${id(1)}`]: '{"name":"x"}', [`/users/bob/${id(2)}`]: 'y' })).toEqual(
      [],
    );
  });

  test('shows the leader of a latch, and reports a first participant without a session', async () => {
    const latch = (number: number) => `/app/leader/_c_${id(1)}-latch-000000000${number}`;
    const seen = await onlySeen({
      [latch(2)]: { data: 'b', owner: 2n },
      [latch(1)]: { data: 'a', owner: 1n },
    });
    expect(factsOf(seen)).toEqual({ leader: 'a', participants: '2' });
    const stuck = await onlySeen({ [latch(2)]: { data: 'b', owner: 2n }, [latch(1)]: 'a' });
    expect(sentences(stuck)).toEqual([
      'No leader can be elected at /app/leader: the first participant has no session',
    ]);
  });

  // ZookeeperRegistry.java: toUrlPath, toCategoryPath.
  const url = (text: string) => encodeURIComponent(text);
  const provider = (ip: string, more = '') =>
    url(`dubbo://${ip}:20880/com.shop.Stock?version=1.0&timestamp=17${more}`);
  const consumer = url('consumer://10.0.0.9/com.shop.Stock?category=consumers&version=1.0');

  test('Dubbo: reports consumers without a provider, and an old rule that disables providers', async () => {
    const stock = '/dubbo/com.shop.Stock';
    const pay = '/dubbo/com.shop.Pay';
    const rule = url('override://10.0.0.1:20880/com.shop.Pay?category=configurators&disabled=true');
    const seen = await onlySeen({
      [`${stock}/providers`]: null,
      [`${stock}/consumers/${consumer}`]: { owner: 1n },
      [`${stock}/configurators`]: null,
      [`${pay}/providers/${provider('10.0.0.1')}`]: { owner: 1n },
      [`${pay}/configurators/${rule}`]: { at: minutesAgo(600) },
      '/dubbo/metadata/com.shop.Stock': '{}',
    });
    expect(sentences(seen)).toEqual([
      'com.shop.Stock has no provider. 1 consumer needs it',
      'A rule disables providers of com.shop.Pay',
    ]);
    expect(findingOf(seen, 'override')?.since).toBe(minutesAgo(600));
  });

  test('Dubbo: reports a configuration centre rule unless it is disabled, or only sets weight 0', async () => {
    const rule = (enabled: boolean, setting: string) =>
      `configVersion: v3.0\nscope: application\nkey: shop\nenabled: ${enabled}\nconfigs:\n- side: provider\n  parameters:\n    ${setting}\n`;
    const at = '/dubbo/com.shop.Stock/providers';
    const tree = (enabled: boolean, setting = 'disabled: true'): Tree => ({
      [`${at}/${provider('10.0.0.1')}`]: { owner: 1n },
      '/dubbo/config/dubbo/shop.configurators': rule(enabled, setting),
    });
    expect(sentences(await onlySeen(tree(true)))).toEqual(['A rule for shop disables providers']);
    expect(sentences(await onlySeen(tree(false)))).toEqual([]);
    expect(sentences(await onlySeen(tree(true, 'weight: 0')))).toEqual([]);
  });

  test('Dubbo: reports a provider that restarted before its old session expired', async () => {
    const at = '/dubbo/com.shop.Stock/providers';
    const seen = await onlySeen({
      [`${at}/${provider('10.0.0.1')}`]: { owner: 1n },
      [`${at}/${provider('10.0.0.1', '9')}`]: { owner: 2n },
    });
    expect(sentences(seen)).toEqual(['Providers are registered twice: 10.0.0.1:20880']);
  });
});

describe('Pulsar and BookKeeper', () => {
  const ledgers = (more: Tree = {}): Tree => ({
    '/ledgers/LAYOUT': '2\norg.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory:1',
    '/ledgers/INSTANCEID': 'a',
    '/ledgers/cookies/bk1:3181': '5\nbookieHost: "bk1:3181"\n',
    '/ledgers/cookies/bk2:3181': '5\nbookieHost: "bk2:3181"\n',
    '/ledgers/available/bk1:3181': { owner: 1n },
    '/ledgers/available/readonly': null,
    '/ledgers/underreplication/ledgers': null,
    '/ledgers/000': { more: 900_000 },
    ...more,
  });

  test('reports a lost bookie, a read-only bookie and disabled autorecovery', async () => {
    const missing = '/ledgers/underreplication/ledgers/0000/0000/0000/0007/urL0000000007';
    const seen = await onlySeen(
      ledgers({
        '/ledgers/cookies/bk3:3181': null,
        '/ledgers/available/readonly/bk3:3181': { owner: 1n },
        [missing]: { data: 'replica: "bk2:3181"\n', at: minutesAgo(12) },
        '/ledgers/underreplication/disable': { at: minutesAgo(200) },
      }),
    );
    expect(sentences(seen)).toEqual([
      'Bookie bk2:3181 is not registered',
      'Bookie bk3:3181 takes no writes (read-only)',
      'Autorecovery is disabled, so lost ledger copies are not replaced',
      '1 ledger has too few copies, because of bk2:3181',
    ]);
    expect(findingOf(seen, 'underReplicated')?.since).toBe(minutesAgo(12));
    expect(findingOf(seen, 'autorecovery')?.command?.line).toBe('bin/bookkeeper shell autorecovery -enable');
  });

  test('Pulsar: shows storage per namespace, and reports when no broker is running', async () => {
    const tree: Tree = {
      '/managed-ledgers/shop/eu/persistent/orders': sample('/persistent/orders'),
      '/loadbalance/brokers/b1:8080': { owner: 1n, data: { pulsarServiceUrl: 'pulsar://b1:6650' } },
      '/loadbalance/leader': { owner: 1n, data: { brokerId: 'b1:8080', serviceUrl: 'http://b1:8080' } },
      '/admin/clusters/eu': '{}',
      '/namespace': null,
    };
    const seen = await onlySeen(tree);
    expect(seen).toMatchObject({ system: 'pulsar', findings: [] });
    expect(seen.tables[0]!.rows[0]!.slice(0, 2)).toMatchObject([{ text: 'shop/eu' }, { text: '99 B' }]);
    const { '/loadbalance/brokers/b1:8080': _, ...down } = tree;
    expect(sentences(await onlySeen({ ...down, '/loadbalance/brokers': null }))).toEqual([
      'No Pulsar broker is running',
    ]);
  });
});

describe('NiFi, Druid and Flink', () => {
  /**
   * ZooKeeperStateProvider.java (serialize): version, count, then a presence flag and a writeUTF string for each key
   * and value.
   */
  const state = (entries: Readonly<Record<string, string>>): Uint8Array => {
    const text = (value: string) => [1, value.length >> 8, value.length & 0xff, ...Buffer.from(value)];
    const pairs = Object.entries(entries);
    return new Uint8Array([
      1,
      0,
      0,
      0,
      pairs.length,
      ...pairs.flatMap(([key, value]) => [...text(key), ...text(value)]),
    ]);
  };

  test('NiFi: shows processor state and reports a missing coordinator', async () => {
    const component = '/nifi/components/0189-aa';
    const seen = await onlySeen({
      [component]: state({ 'listing.timestamp': '1768470000000', 'id.0': 'a.csv' }),
      '/nifi/leaders/Cluster Coordinator': null,
      '/nifi/leaders/Primary Node/_c_x-lock-0000000004': { data: 'n1:8443', owner: 1n },
    });
    expect(sentences(seen)).toEqual(['NiFi has no Cluster Coordinator']);
    expect(factsOf(seen)).toMatchObject({ coordinator: 'none', primary: 'n1:8443', components: '1' });
    expect(seen.tables[0]!.rows[0]![1]).toMatchObject({
      text: 'listing.timestamp = 1768470000000; id.0 = a.csv',
    });
  });

  test('Druid: reports a role without servers and a missing overlord', async () => {
    const node = new Uint8Array(gzipSync('{"druidNode":{}}'));
    const latch = (number: number) => `_c_x-latch-000000000${number}`;
    const seen = await onlySeen({
      [`/druid/coordinator/_COORDINATOR/${latch(1)}`]: { data: 'http://c1:8081', owner: 1n },
      '/druid/overlord/_OVERLORD': null,
      '/druid/internal-discovery/COORDINATOR/c1:8081': { data: node, owner: 1n },
      '/druid/internal-discovery/BROKER': null,
    });
    expect(sentences(seen)).toEqual([
      'Druid has no leading overlord. No data is ingested',
      'Druid role BROKER has no server',
    ]);
  });

  test('Flink: reports jobs that wait for a JobManager', async () => {
    const job = '/flink/default/jobgraphs/1';
    const running = { '/flink/default/leader/latch/a-latch-0000000001': { owner: 1n } };
    const tree = {
      [job]: sample('/jobgraphs/'),
      '/flink/default/leader/latch': null,
      '/flink/default/jobs/1/checkpoints': null,
    };
    expect((await onlySeen({ ...tree, ...running })).findings).toEqual([]);
    expect(sentences(await onlySeen(tree))).toEqual(['No JobManager is running, and 1 job is waiting']);
    const checkpointAt = (at: number): Tree => ({
      ...tree,
      '/flink/default/leader': { at: minutesAgo(9_000) },
      '/flink/default/jobs/1/checkpoints/7': null,
      '/flink/default/jobs/1/checkpoint_id_counter': { at },
    });
    expect((await onlySeen(checkpointAt(minutesAgo(2)))).findings).toMatchObject([
      { tone: 'danger', since: minutesAgo(2) },
    ]);
    expect((await onlySeen(checkpointAt(minutesAgo(3_000)))).findings).toMatchObject([{ tone: 'note' }]);
  });
});

test('detects no system in an ordinary tree', async () => {
  expect(
    await seenIn({
      '/app/config/db': '{"url":"x"}',
      '/app/locks/a/lock-0000000001': { owner: 1n },
      '/app/leader': 'a',
      '/app/jobs/1': null,
      '/users': { more: 200_000 },
    }),
  ).toEqual([]);
});

test('detects no system in the console’s own sample data', async () => {
  const tree = sampleNodes().map(({ path: at, data, flags }, index) => {
    const number = flags === createFlags.persistent ? '' : String(index).padStart(10, '0');
    return [`${at}${number}`, data] as const;
  });
  expect(await seenIn(Object.fromEntries(tree))).toEqual([]);
});
