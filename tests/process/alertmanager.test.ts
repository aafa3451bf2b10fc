import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { succession } from '@/lib/services/bulk/archive/succession';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { Delivery, type RoundContext } from '@/lib/services/health/alerts/delivery';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { activeSilences, silence } from '@/lib/services/health/alerts/silences';
import { startChild, type Child } from '../support/child';
import { cluster, type ServicesHost, startServices } from '../support/console-host';
import { freePorts } from '../support/ports';
import { replaceConsole } from '../support/replacement';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { startWebhook, type Webhook } from '../support/webhook';

/** Alerts to two real Alertmanagers that require a password. The first passes them on to a webhook. */

const password = 'hunter2';
const passwordHash = '$2b$04$8nZGatY6/lPNhsYeHWE6ye0EYr288cP1hWirLXx9xP30Yl9FvJ6nG';
const authorization = `Basic ${btoa(`zoodeck:${password}`)}`;
const soon = { timeout: 60_000 };

let home: string;
let host: ServicesHost;
let receiver: Webhook;
let ports: number[];
const children: Child[] = [];
const urlOf = (index: number): string => `http://127.0.0.1:${ports[index]}/am`;

interface Held {
  readonly labels: Record<string, string>;
  readonly endsAt: string;
  readonly status: { readonly state: string };
}

async function held(index: number, id: string, label = 'cluster'): Promise<Held[]> {
  const address = `${urlOf(index)}/api/v2/alerts?filter=${label}="${id}"`;
  return (await (await fetch(address, { headers: { authorization } })).json()) as Held[];
}

async function start(index: number): Promise<void> {
  children[index] = startChild('/usr/bin/prometheus-alertmanager', [
    `--config.file=${path.join(home, `${index}.yml`)}`,
    `--web.config.file=${path.join(home, 'web.yml')}`,
    `--storage.path=${path.join(home, `data${index}`)}`,
    `--web.listen-address=127.0.0.1:${ports[index]}`,
    '--web.route-prefix=/am',
    // Disables the gossip port.
    '--cluster.listen-address=',
  ]);
  // Its routes exist only after it has read its configuration.
  await until('Alertmanager answers', () => held(index, 'none'), soon.timeout);
}

beforeAll(async () => {
  home = await tempDir('alertmanager');
  ports = await freePorts(2);
  receiver = await startWebhook();
  const route = { receiver: 'hook', group_by: ['...'], group_wait: '0s', group_interval: '1s' };
  for (const [index, webhook_configs] of [[{ url: receiver.url }], []].entries())
    await writeFile(
      path.join(home, `${index}.yml`),
      JSON.stringify({ route, receivers: [{ name: 'hook', webhook_configs }] }),
    );
  await writeFile(
    path.join(home, 'web.yml'),
    JSON.stringify({ basic_auth_users: { zoodeck: passwordHash } }),
  );
  host = startServices([]);
  await Promise.all([start(0), start(1)]);
});
afterAll(async () => {
  await Promise.all([...children.map((child) => child.kill()), host?.stop(), receiver?.stop()]);
  await removeDir(home);
});

const targetFor = (id: string, secret = password, urls = [urlOf(0), `${urlOf(1)}/api/v2/alerts`]) =>
  alertTargetOf(
    alertEntry.parse({ type: 'alertmanager', urls, clusters: [id], username: 'zoodeck', secretEnv: 'A' }),
    () => secret,
  )!;

const downIn = (id: string, more: Partial<Condition> = {}): Condition => ({
  cluster: id,
  kind: 'memberDown',
  member: 'zk1:2181',
  tone: 'warn',
  since: Date.now() - 600_000,
  text: 'zk1:2181 is down. Start it.',
  link: `https://zk.example/c/${id}/members`,
  ...more,
});

/** Rounds are dated up to two minutes ago, so that the last one matches Alertmanager's current time. */
function consoleFor(id: string, target = targetFor(id), labels = {}) {
  const clusters = [{ ...cluster(id, [1]), labels }];
  const delivery = new Delivery(target, clusters, Date.now() - 120_000);
  const round = (secondsAgo: number, conditions: readonly Condition[], context?: RoundContext) =>
    delivery.deliver(conditions, Date.now() - secondsAgo * 1_000, () => false, context);
  const fire = async (condition: Condition) => {
    for (const secondsAgo of [120, 80]) await round(secondsAgo, [condition]);
  };
  return { delivery, clusters, round, fire };
}

test('two consoles raise one alert with the cluster’s labels in both instances, and resolve it', async () => {
  const labels = {
    team: 'shop',
    'app.kubernetes.io/name': 'zk',
    区域: '北京',
    severity: 'gold',
    '1st': 'a',
    none: '',
  };
  const consoles = [0, 1].map(() => consoleFor('orders', undefined, labels));
  await consoles[0]!.fire(downIn('orders'));
  await consoles[1]!.fire(downIn('orders', { text: 'Other figures.', link: 'https://second.example/' }));
  for (const index of [0, 1])
    expect((await held(index, 'orders')).map((alert) => alert.labels)).toEqual([
      {
        alertname: 'ZooKeeperMemberDown',
        cluster: 'orders',
        kind: 'memberDown',
        member: 'zk1:2181',
        severity: 'warning',
        team: 'shop',
        app_kubernetes_io_name: 'zk',
        u533au57df: '北京',
        cluster_severity: 'gold',
        cluster_1st: 'a',
      },
    ]);
  const notified: string[] = [];
  const statuses = () => (notified.push(...receiver.take().map(({ status }) => status)), notified);
  await expect.poll(statuses, soon).toEqual(['firing']);
  for (const { round } of consoles) await round(0, []);
  expect([await held(0, 'orders'), await held(1, 'orders')]).toEqual([[], []]);
  await expect.poll(statuses, soon).toEqual(['firing', 'resolved']);
});

test('an alert is renewed before it expires, and replaced when its severity changes', async () => {
  const { fire, round } = consoleFor('renewed');
  await fire(downIn('renewed'));
  const [first] = await held(0, 'renewed');
  expect(first).toMatchObject({
    annotations: { summary: 'renewed: zk1:2181 is down', description: 'zk1:2181 is down. Start it.' },
    generatorURL: 'https://zk.example/c/renewed/members',
  });
  await round(10, [downIn('renewed')]);
  const [second] = await held(0, 'renewed');
  expect(Date.parse(second!.endsAt) - Date.parse(first!.endsAt)).toBeGreaterThanOrEqual(70_000);
  await round(0, [downIn('renewed', { tone: 'danger' })]);
  expect(await held(0, 'renewed')).toMatchObject([{ labels: { severity: 'critical' } }]);
});

test('a console silence mutes a firing alert in Alertmanager until it ends, also after a restart', async () => {
  const { fire, round } = consoleFor('muted');
  const both = [downIn('muted'), downIn('muted', { kind: 'noLeader', member: null })];
  await fire(both[0]!);
  const until = Date.now() + 3_600_000;
  const silences = both.map(({ cluster, kind, member }) => ({
    cluster,
    kind: kind as 'noLeader',
    member,
    until,
  }));
  await round(70, both, { silences });
  await round(30, both, { silences });
  const states = async () => (await held(0, 'muted')).map(({ status }) => status.state);
  expect(await states()).toEqual(['suppressed', 'suppressed']);
  const restarted = consoleFor('muted');
  await restarted.round(20, both, { silences });
  const stored = await fetch(`${urlOf(0)}/api/v2/silences`, { headers: { authorization } });
  expect(await stored.json()).toHaveLength(2);
  await restarted.round(0, both, { silences: [] });
  await expect.poll(states, soon).toEqual(['active', 'active']);
});

test('a replaced console leaves the silence that its successor has extended', async () => {
  const id = 'extended';
  const member = 'zk1:2181';
  const before = consoleHost().settings;
  const { clusters, round } = consoleFor(id);
  const until = Date.now() + 3_600_000;
  silence(clusters[0]!, { kind: 'memberDown', member, until });
  await round(0, [], { silences: [{ cluster: id, kind: 'memberDown', member, until: until + 60_000 }] });
  replaceConsole();
  onTestFinished(async () => {
    await setConfiguredSettings(before);
    await succession().takeOver();
  });
  await setConfiguredSettings({ ...before, clusters, alerts: [targetFor(id)] });
  await Promise.all(await runAlertRound());
  const stored = await fetch(`${urlOf(0)}/api/v2/silences?filter=cluster="${id}"`, {
    headers: { authorization },
  });
  expect(await stored.json()).toMatchObject([
    { endsAt: new Date(until + 60_000).toISOString(), status: { state: 'active' } },
  ]);
});

test('a lost silence returns before its alert, but one that a user expired does not', async () => {
  const id = 'lost';
  const kept = 'zk1:2181';
  const expired = 'zk2:2181';
  const whileDown = 'zk3:2181';
  const alerts = [kept, expired, whileDown].map((member) => downIn(id, { member }));
  const until = Date.now() + 3_600_000;
  const mute = (member: string, more = 0) =>
    silence(cluster(id, [1]), { kind: 'memberDown', member, until: until + more });
  const target = targetFor(id, password, [urlOf(1)]);
  let own = consoleFor(id, target);
  const round = (secondsAgo: number) =>
    own.round(secondsAgo, alerts, { silences: activeSilences(Date.now()) });
  const active = async () =>
    (await held(1, id))
      .flatMap(({ labels, status }) => (status.state === 'active' ? labels['member']! : []))
      .sort();
  const expire = async (member: string) => {
    const listed = await fetch(
      `${urlOf(1)}/api/v2/silences?filter=cluster="${id}"&filter=member="${member}"`,
      { headers: { authorization } },
    );
    const [one] = (await listed.json()) as { id: string }[];
    const reply = await fetch(`${urlOf(1)}/api/v2/silence/${one!.id}`, {
      method: 'DELETE',
      headers: { authorization },
    });
    expect(reply.status).toBe(200);
  };
  const loseStorage = async () => {
    await children[1]!.kill();
    await rm(path.join(home, 'data1'), { recursive: true });
    await start(1);
  };
  for (const member of [kept, expired, whileDown]) mute(member);
  for (const secondsAgo of [290, 250]) await round(secondsAgo);
  await loseStorage();
  await round(190);
  expect([(await held(1, id)).length, await active()]).toEqual([3, []]);

  await expire(expired);
  await round(130);
  await expire(whileDown);
  own = consoleFor(id, target);
  await round(120);
  await expect.poll(active, soon).toEqual([expired, whileDown]);
  await loseStorage();
  own = consoleFor(id, target);
  await round(60);
  expect(await active()).toEqual([expired, whileDown]);

  mute(expired, 1);
  await round(50);
  await expect.poll(active, soon).toEqual([whileDown]);
  expect(own.delivery.results.view().failing).toBeNull();
});

test('named consoles with the same host name keep their own alerts and silences apart', async () => {
  const own = downIn('', { kind: 'archiveFailing', member: null });
  const silences = [
    { cluster: '', kind: 'archiveFailing' as const, member: null, until: Date.now() + 3_600_000 },
  ];
  const names = ['east', 'west'];
  const [east, west] = names.map((name) => {
    const { round } = consoleFor(name, targetFor(name, password, [urlOf(1)]));
    return (...args: Parameters<typeof round>) => {
      consoleHost().settings = { ...consoleHost().settings, name };
      return round(...args);
    };
  });
  const states = () =>
    Promise.all(
      names.map(async (name) => (await held(1, name, 'console')).map(({ status }) => status.state)),
    );
  for (const round of [east!, west!]) for (const secondsAgo of [120, 80]) await round(secondsAgo, [own]);
  await east!(70, [own], { silences });
  await west!(70, [own], { silences: [] });
  await expect.poll(states, soon).toEqual([['suppressed'], ['active']]);
  for (const secondsAgo of [60, 0]) await west!(secondsAgo, []);
  expect(await states()).toEqual([['suppressed'], []]);
});

test('a wrong password fails until a reload corrects it, and a test alert arrives', async () => {
  const { delivery, clusters, fire, round } = consoleFor('login', targetFor('login', 'wrong'));
  await fire(downIn('login'));
  expect(delivery.results.view()).toMatchObject({
    failing: { count: 2, total: 2 },
    lastResult: { failure: { why: 'status', code: '401' } },
  });
  delivery.follow(targetFor('login'), clusters, Date.now());
  await round(70, [downIn('login')]);
  expect(delivery.results.view().failing).toBeNull();
  expect(await delivery.test(downIn('login', { kind: 'test', member: null }), Date.now())).toBeNull();
  const names = (await held(1, 'login')).map(({ labels }) => labels['alertname']);
  expect(names.sort()).toEqual(['ZooKeeperMemberDown', 'ZooKeeperTest']);
});

test('delivers alerts while one instance is down, and to that instance when it is back', async () => {
  await children[1]!.kill();
  const { delivery, fire, round } = consoleFor('pair');
  await fire(downIn('pair'));
  expect(await held(0, 'pair')).toHaveLength(1);
  expect(delivery.results.view().failing).toMatchObject({ count: 1, total: 2 });
  await start(1);
  await round(70, [downIn('pair')]);
  expect([(await held(1, 'pair')).length, delivery.results.view().failing]).toEqual([1, null]);
});
