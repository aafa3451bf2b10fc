import { gzipSync } from 'node:zlib';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import * as one from '@/app/api/clusters/[cluster]/checks/[id]/route';
import { POST as preview } from '@/app/api/clusters/[cluster]/checks/preview/route';
import * as all from '@/app/api/clusters/[cluster]/checks/route';
import { GET as overview } from '@/app/api/clusters/[cluster]/overview/route';
import { check, type CheckView } from '@/lib/api/checks';
import { evaluateCheck } from '@/lib/data/checks/evaluate';
import { openAcl } from '@/lib/protocol/data';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { AlertRounds } from '@/lib/services/health/alerts/rounds';
import { storedChecks } from '@/lib/services/health/checks/check-store';
import { ClusterTree, treesForChecks } from '@/lib/services/health/checks/cluster-tree';
import { clusterChecks } from '@/lib/services/health/checks/rounds';
import { findCluster } from '@/lib/services/core/clusters/find';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { PeriodStore } from '@/lib/services/health/periods/period-store';
import { trackPeriods } from '@/lib/services/health/periods/periods';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { longTest } from '../../../../support/wait';

const leaders = check.parse({
  name: 'leaders',
  path: '/app/*/leader',
  expect: { exists: true },
  severity: 'danger',
});
const scene = serviceScene(
  'checks',
  (port) => [
    { ...cluster('main', [port]), checks: [leaders] },
    cluster('staging', [port], { chroot: '/staging' }),
    cluster('down', [1]),
    // Only one test uses this cluster, so the console knows nothing about it before.
    cluster('unvisited', [port]),
  ],
  rulesWith(
    [
      { name: 'ops', who: ['user:ops'], can: ['all'] },
      { name: 'team', who: ['user:team'], on: { clusters: ['main'], paths: ['/conf/**'] }, can: ['edit'] },
    ],
    { masked: [{ paths: ['/secret'] }] },
  ),
);
const headers = asUser('ops');

beforeAll(async () => {
  await plant(scene.client, {
    '/app/a/leader': '{"state":"up","id":9007199254740993,"hosts":[{"port":80.0}]}',
    '/app/b/leader': gzipSync('{"state":"down"}'),
    '/app/c': null,
    '/conf/flag': '\ufeffon\r\n',
    '/conf/db/url': 'one',
    '/staging/conf/db/url': 'two',
    '/staging/copy/url': 'one',
    '/staging/more/url': 'one',
    '/staging/more/private': null,
    '/secret': 'word',
    '/kafka/config/users/ann': 'word',
    ...Object.fromEntries(
      ['brokers/ids', 'brokers/topics', 'admin', 'cluster', 'controller_epoch'].map((name) => [
        `/kafka/${name}`,
        '1',
      ]),
    ),
    ...Object.fromEntries(Array.from({ length: 1_001 }, (_, index) => [`/wide/${index}`, null])),
    ...Object.fromEntries(
      Array.from({ length: 10 }, (_, index) => [`/large/${index}`, 'x '.repeat(450_000)]),
    ),
  });
  await scene.client.create('/conf/db/session', null, openAcl, 'ephemeral');
  await scene.client.create('/closed', Buffer.from('x'), [{ ...openAcl[0]!, perms: 2 }], 'persistent');
});

const run = async (path: string, expected: string, who = headers, clusterId = 'main') =>
  (
    await callRoute(preview, 'POST', clusterId, {
      headers: who,
      body: { name: 'x', path, expect: parse(`{ ${expected} }`) },
    })
  ).body;

test('the first check after startup does not reveal a system’s credential', async () => {
  const { findings } = await run('/kafka/config/users/ann', 'value: x', headers, 'unvisited');
  expect(findings[0]!.text).toContain('its value is masked');
});

test.each([
  ['/app/*/leader', 'exists', ['/app/c/leader is missing']],
  ['/none/*/leader', 'exists', ['/none is missing']],
  ['/app/c/*', 'exists', ['/app/c has no children']],
  ['/*/flag', 'exists: false', ['/conf/flag exists']],
  ['/app', "children: '>=3'", []],
  ['/none', 'everyoneCan: read', ['/none is missing']],
  ['/app/a', 'everyoneCan: read', ['Anyone can change /app/a', 'Anyone can change /app/a/leader']],
  ['/app/*', 'children: 1', ['/app/c has 0 children, not 1']],
  ['/wide', 'children: 1..1000', ['/wide has 1001 children, not 1..1000']],
  [
    '/app/*/leader',
    'value: { json: $.state, is: up }',
    ['$.state of /app/b/leader is "down", not "up"', '/app/c/leader is missing'],
  ],
  ['/app/a/leader', "value: { json: $.id, is: '9007199254740993', isNot: '9007199254740992' }", []],
  ['/app/a/leader', "value: { json: '$.hosts[0].port', is: 80 }", []],
  ['/app/a/leader', 'value: { json: $.role }', ['/app/a/leader has no $.role']],
  ['/conf/flag', 'value: on', []],
  ['/conf/flag', 'value: { json: $.a }', ['The value of /conf/flag is not JSON']],
  ['/app/c', 'value: { contains: x }', ['The value of /app/c does not contain "x"']],
  ['/conf/db', "sameAs: 'staging:/copy'", []],
  ['/conf/db', "sameAs: 'staging:/more'", ['/conf/db is missing children that staging:/more has']],
  [
    '/conf/*',
    "sameAs: 'staging:/conf'",
    ['/conf/db/url has a different value than staging:/conf/db/url', 'staging:/conf/flag is missing'],
  ],
])('evaluates %s with { %s }', async (path, expected, texts) => {
  expect(await run(path, expected)).toMatchObject({
    state: texts.length === 0 ? 'passing' : 'failing',
    findings: texts.map((text) => ({ text })),
  });
});

test.each([
  ['/closed', 'value: x', 'its ACL denies the console access'],
  ['/closed', 'everyoneCan: read', 'its ACL denies the console access'],
  ['/secret', 'value: word', 'its value is masked'],
  ['/wide/*', 'exists', 'it has 1001 children, and a check lists at most 1000'],
  ['/large/*', 'value: { contains: x }', 'more than 8 MiB of values'],
  ['/conf', "sameAs: 'down:/conf'", 'the console is not connected'],
])('%s with { %s } cannot be read, and does not pass', async (path, expected, why) => {
  expect(await run(path, expected)).toMatchObject({
    state: 'unread',
    findings: [{ text: expect.stringContaining(why) }],
  });
});

test('a value is read again only after it changed', async () => {
  await plant(scene.client, { '/kept': 'a' });
  expect([(await run('/kept', 'value: a')).reads, (await run('/kept', 'value: a')).reads]).toEqual([2, 1]);
  await scene.client.setData('/kept', Buffer.from('b'), -1);
  expect(await run('/kept', 'value: a')).toMatchObject({ state: 'failing', reads: 2 });
});

test('a check of ACLs alerts when a client creates or opens a znode, and reads an unchanged tree only once', async () => {
  const { client } = scene;
  const guarded = [
    { ...openAcl[0]!, perms: 1 },
    { scheme: 'ip', id: '127.0.0.1', perms: 31 },
  ];
  for (const path of ['/guarded', '/guarded/a', '/guarded/a/b'])
    await client.create(path, null, guarded, 'persistent');
  expect(await run('/guarded/*', 'everyoneCan: nothing')).toMatchObject({
    total: 2,
    wrong: 2,
    findings: [{ text: 'Anyone can read /guarded/a' }, { text: 'Anyone can read /guarded/a/b' }],
  });
  const body = { name: 'guarded', path: '/guarded', expect: { everyoneCan: 'read' } } as const;
  const { id, result } = (await callRoute(all.POST, 'POST', 'unvisited', { headers, body })).body;
  onTestFinished(
    async () => void (await callRoute(one.DELETE, 'DELETE', 'unvisited', { headers, params: { id } })),
  );
  expect(result).toMatchObject({ state: 'passing', total: 3, reads: 5 });
  const of = findCluster('unvisited');
  const known = clusterChecks(of).checks[0]!;
  const alertsAfterRun = async () => {
    await clusterChecks(of).run(known);
    return conditionsOf(of).flatMap(({ kind, text }) => (kind === 'check' ? text : []));
  };
  expect([await alertsAfterRun(), known.last?.reads]).toEqual([[], 2]);
  await client.create('/guarded/a/new', null, openAcl, 'persistent');
  expect(await alertsAfterRun()).toEqual([
    expect.stringContaining('1 of 4 znodes: Anyone can change /guarded/a/new'),
  ]);
  await client.delete('/guarded/a/new', -1);
  expect(await alertsAfterRun()).toEqual([]);
  await client.setACL('/guarded/a/b', [...guarded, { scheme: 'ip', id: '0.0.0.0/0', perms: 16 }], -1);
  expect(await alertsAfterRun()).toEqual([expect.stringContaining('Anyone can change /guarded/a/b')]);
});

test('ageBelow counts from the last change of the value', async () => {
  const { value: stat } = await scene.client.setData('/conf', null, -1);
  const tree = new ClusterTree(
    findCluster('main'),
    { reads: 0, steps: 0, bytes: 0 },
    false,
    treesForChecks(),
  );
  const fresh = check.parse({ name: 'x', path: '/conf', expect: { ageBelow: '5m' } });
  const wrong = async (ms: number) =>
    (await evaluateCheck(fresh, { tree, treeOf: () => tree, now: Number(stat.mtime) + ms })).wrong;
  expect([await wrong(299_999), await wrong(300_000)]).toEqual([0, 1]);
});

test('each failing check has its own problem, alert and period, visible only with read permission', async () => {
  const team = asUser('team');
  const body = { name: 'flag', path: '/conf/flag', expect: { value: 'off' } };
  const { id } = (await callRoute(all.POST, 'POST', 'main', { headers: team, body })).body;
  expect(storedChecks('main')).toMatchObject([{ id, check: { name: 'flag' } }]);
  const main = findCluster('main');
  const conditions = () => conditionsOf(main).filter(({ kind }) => kind === 'check');
  await expect.poll(conditions).toMatchObject([
    {
      tone: 'danger',
      text: expect.stringContaining('/app/c/leader is missing. The check “leaders” fails'),
      target: '/app/c/leader',
    },
    { tone: 'warn', text: expect.stringContaining('“flag” fails: The value of /conf/flag is "on"') },
  ]);
  const alerts = new AlertRounds([], 0);
  for (const now of [0, 30_000]) alerts.update(conditions(), now, () => false);
  expect(alerts.waiting().map(({ condition }) => condition.check)).toEqual(['leaders', 'flag']);
  const store = new PeriodStore(metricsDatabase());
  store.put('main', trackPeriods([], problemsOf(main), 5));
  expect(
    store
      .open('main')
      .flatMap(({ problem }) => problem.check ?? [])
      .sort(),
  ).toEqual(['flag', 'leaders']);

  for (const route of [overview, all.GET]) {
    const text = JSON.stringify((await callRoute(route, 'GET', 'main', { headers: team })).body);
    expect([text.includes('/conf/flag'), /leaders|\/app/.test(text)]).toEqual([true, false]);
  }
  expect((await run('/conf', "sameAs: 'main:/app'", team)).error!.code).toBe('FORBIDDEN');
  expect((await run('/conf', "sameAs: 'staging:/conf'", team)).error!.code).toBe('UNKNOWN_CLUSTER');
  expect((await callRoute(all.POST, 'POST', 'main', { headers, body })).body.error!.message).toContain(
    'named "flag"',
  );
  await callRoute(one.DELETE, 'DELETE', 'main', { headers: team, params: { id } });
  expect(storedChecks('main')).toEqual([]);
});

test(
  'a check from the file cannot be removed, and passes again once the znodes are fixed',
  longTest,
  async () => {
    const first = async (): Promise<CheckView> =>
      (await callRoute(all.GET, 'GET', 'main', { headers })).body.checks[0]!;
    expect(
      (await callRoute(one.DELETE, 'DELETE', 'main', { headers, params: { id: (await first()).id } })).status,
    ).toBe(400);
    await expect.poll(first).toMatchObject({ since: expect.any(Number), result: { state: 'failing' } });
    await plant(scene.client, { '/app/c/leader': null });
    onTestFinished(async () => void (await scene.client.delete('/app/c/leader', -1)));
    await expect.poll(first).toMatchObject({ since: null, result: { state: 'passing', total: 3 } });
  },
);
