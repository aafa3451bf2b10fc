import { beforeAll, describe, expect, test } from 'vitest';
import type { LensesResponse, LensWarnings } from '@/lib/api/lenses';
import { openAcl } from '@/lib/protocol/data';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { cluster } from '../../../support/console-host';
import { below } from '../../../support/lens-tree';
import { replicaOf, tableOf } from '../../../support/lens-trees/clickhouse';
import { kafkaOf, topicOf } from '../../../support/lens-trees/kafka';
import { plant } from '../../../support/plant';
import { asUser, loginWith } from '../../../support/people';
import { askRoute, routes } from '../../../support/routes';
import { serviceScene, type ServiceScene } from '../../../support/service-scene';

/** Lenses on a real server. Roots are found, read, and shown as far as the user may read them. */

const table = '/clickhouse/tables/01/hits';
/** The console may not read this table's definition. */
const closed = '/clickhouse/tables/01/closed';
const access = loginWith([
  { name: 'all', who: ['user:operator'], can: ['all'] },
  {
    name: 'part',
    who: ['user:ann'],
    on: { clusters: ['main'], paths: ['/clickhouse/**'] },
    can: ['all'],
  },
  { name: 'way', who: ['user:bob'], on: { clusters: ['main'], paths: ['/brokers/**'] }, can: ['all'] },
]);

async function ask<Reply>(id: string, user: string, query = '', headers = {}): Promise<Reply> {
  const route = routes.find((one) => one.id === `GET clusters/[cluster]/${id}`)!;
  const answer = await askRoute(route, {
    headers: { ...asUser(user), ...headers },
    params: { cluster: 'main' },
    query,
  });
  expect(answer.status, answer.text).toBe(200);
  return JSON.parse(answer.text) as Reply;
}

const lensesFor = async (user: string, headers = {}) =>
  (await ask<LensesResponse>('lenses', user, '', headers)).lenses;

/** Gives a group of tests its own server with Kafka and ClickHouse, and its own console. */
function sceneWithSystems(): ServiceScene {
  const scene = serviceScene('lenses', (port) => [cluster('main', [port])], access);
  beforeAll(async () => {
    const { client } = scene;
    const states = { 0: { leader: -1, isr: [3] } };
    await plant(client, kafkaOf([1, 2], [topicOf('orders', { partitions: [[3, 1]], states })]));
    await plant(client, tableOf(table, [replicaOf(table, 'r1'), replicaOf(table, 'r2', { isAway: true })]));
    await plant(client, tableOf(closed, [replicaOf(closed, 'r1')]));
    await client.setACL(`${closed}/metadata`, [{ perms: 31, scheme: 'digest', id: 'ann:x' }], 0);
  });
  return scene;
}

describe('existing systems', () => {
  const scene = sceneWithSystems();

  test('lists all systems with findings, times and commands', async () => {
    // The first response waits for the second round, which confirms findings that could be transient.
    const lenses = await lensesFor('operator');
    expect(lenses.map(({ system, root }) => [system, root])).toEqual([
      ['kafka', '/'],
      ['clickhouse', closed],
      ['clickhouse', table],
    ]);
    const [kafka, failed, clickhouse] = lenses;
    expect(failed!.findings).toMatchObject([
      {
        tone: 'note',
        text: `An ACL does not let the console read ${closed}/metadata. The figures and findings cover only what was read.`,
      },
    ]);
    expect(kafka!.findings[0]).toMatchObject({ tone: 'danger' });
    expect(kafka!.findings[0]!.text).toMatch(/^Topic orders is down\. No partition has a leader\. /);
    expect(kafka!.findings[0]!.since).toBeGreaterThan(Date.now() - 60_000);
    expect(clickhouse!.findings[0]!.command).toBe(`SYSTEM DROP REPLICA 'r2' FROM ZKPATH '${table}'`);
    expect(clickhouse!.findings[0]!.dataLoss).toMatch(/^The table loses the parts/);
    const [chinese, hidden] = await lensesFor('operator', { 'accept-language': 'zh-CN' });
    expect(chinese!.findings[0]!.text).toMatch(/^Topic orders 不可用，所有分区都没有 Leader。/);
    expect(hidden!.findings[0]!.text).toContain(`ACL 不允许控制台读取 ${closed}/metadata`);
  });

  test('shows a system as far as the user may read it', async () => {
    expect((await lensesFor('ann')).map(({ system }) => system)).toEqual(['clickhouse', 'clickhouse']);
    const [kafka, ...others] = await lensesFor('bob');
    expect(others).toEqual([]);
    expect(kafka!.unread).toEqual([{ reason: 'role', count: null, paths: [] }]);
    expect(kafka!.findings[0]!.text).toMatch(/^Topic orders is down\. No partition has a leader\. /);
    expect(kafka!.facts.map(({ name }) => name)).not.toContain('controller');
    expect(await ask('lenses/names', 'ann')).not.toHaveProperty(['names', '/brokers/ids/1']);
    expect(await ask('lenses/warnings', 'ann', 'path=/brokers/ids/1')).toEqual({ warnings: [] });
    const { warnings } = await ask<LensWarnings>('lenses/warnings', 'operator', 'path=/brokers/ids/1');
    expect(warnings).toMatchObject([{ system: 'kafka', tone: 'danger' }]);
  });

  test('masks Kafka credentials', async () => {
    await scene.client.create('/config/users/ann', Buffer.from('quincunx'), openAcl, 'persistent');
    const node = await ask<{ dataOmitted: string }>('node', 'operator', 'path=/config/users/ann');
    expect(node.dataOmitted).toBe('masked');
  });

  test('reads the tree with fewer than 400 requests', async () => {
    await lensesFor('operator');
    expect(clusterLenses(cluster('main', [scene.server.port])).requests).toBeLessThan(400);
  });
});

describe('a new system', () => {
  const scene = sceneWithSystems();

  test('a requested scan finds a new application, which is not shown as healthy before it is checked', async () => {
    const before = await ask<LensesResponse>('lenses', 'operator');
    const states = { 0: { leader: -1, isr: [3] } };
    await plant(
      scene.client,
      below('/second', kafkaOf([1, 2], [topicOf('orders', { partitions: [[3, 1]], states })])),
    );
    const verdicts = new Set<string>();
    let query = 'scan=1';
    const worstTone = async () => {
      const { lenses, scannedAt, isScanning } = await ask<LensesResponse>('lenses', 'operator', query);
      const found = lenses.find(({ root }) => root === '/second');
      if (found === undefined || isScanning) return undefined;
      query = '';
      expect(scannedAt).toBeGreaterThan(before.scannedAt!);
      verdicts.add(found.findings[0]?.tone ?? (found.isPending ? 'pending' : 'healthy'));
      return found.findings[0]?.tone;
    };
    await expect.poll(worstTone, { timeout: 60_000 }).toBe('danger');
    expect(verdicts).not.toContain('healthy');
  });
});
