import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as textOf } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { problemKindNames } from '@/lib/api/problem-kinds';
import { Secret } from '@/lib/config/secret';
import type { Recovery } from '@/lib/services/health/alerts/closing-message';
import { Delivery } from '@/lib/services/health/alerts/delivery';
import { worksAgain, type OutageMember } from '@/lib/services/health/alerts/ongoing-outage';
import { pastSentenceOf } from '@/lib/services/health/alerts/past-sentences';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';

/** The last message of an incident, as Slack receives it. */

let hook: Server;
let bodies: { text: string; alerts: object[] }[];
let host: ServicesHost;
const clusters = [cluster('orders', [1])];

beforeEach(async () => {
  bodies = [];
  hook = createServer((request, response) => {
    void textOf(request).then((body) => (bodies.push(JSON.parse(body)), response.end()));
  });
  await new Promise<void>((resolve) => hook.listen(0, '127.0.0.1', resolve));
  host = startServices(clusters);
});
afterEach(async () => {
  await host.stop();
  await new Promise((resolve) => hook.close(resolve));
});

/** It is reported from and until these seconds. */
type Timed = Condition & { readonly during: readonly [number, number] };
const alert = (kind: string, from: number, to: number, more: Partial<Condition> = {}): Timed => ({
  cluster: 'orders',
  kind,
  member: null,
  tone: 'danger',
  since: from * 1_000,
  text: 'It fails',
  ...more,
  during: [from, to],
});
const zk1 = { member: 'zk1:2181', shortName: 'zk1', tone: 'warn' } as const;
const serving: OutageMember[] = [{ name: zk1.member, presence: 'serving', contact: { kind: 'serves' } }];

interface Scene extends Partial<Recovery> {
  readonly type?: 'slack' | 'webhook';
  readonly least?: 'warn' | 'danger';
  readonly members?: readonly OutageMember[];
  readonly uncheckedUntil?: number;
}

async function closing(alerts: readonly Timed[], scene: Scene = {}): Promise<string> {
  const { type = 'slack', least = 'warn', members = serving, uncheckedUntil = 0, ...recovery } = scene;
  const url = new Secret(`http://127.0.0.1:${(hook.address() as AddressInfo).port}/`);
  const delivery = new Delivery({ type, url, clusters: null, least }, clusters, 0);
  for (let second = 0; second <= 900; second += 10) {
    const current = alerts.flatMap(({ during: [from, to], ...one }) =>
      from <= second && second <= to ? one : [],
    );
    const works = worksAgain(members, current);
    await delivery.deliver(current, second * 1_000, () => false, {
      whyUnchecked: () => (second <= uncheckedUntil ? { en: 'it is masked', zh: '' } : null),
      recoveryOf: () => ({ works, isStandalone: false, downtimes: () => [], ...recovery }),
    });
  }
  return bodies.at(-1)!.text;
}

const downtimes: Recovery['downtimes'] = () => [
  { from: 30_000, to: 32_000 },
  { from: 102_000, to: 167_000 },
];

test('an outage ends with its recorded downtime, without the wait and without the failure’s text', async () => {
  const alerts = [alert('noLeader', 103, 165), alert('memberDown', 101, 165, zk1)];
  expect(await closing(alerts, { downtimes })).toBe(
    'orders: Resolved: Works again after 65 s. The members had no leader',
  );
  expect(bodies).toHaveLength(2);
});

test('an outage within a longer incident keeps its own duration', async () => {
  const alerts = [alert('memberDown', 0, 600, zk1), alert('noLeader', 103, 165)];
  expect(await closing(alerts, { downtimes })).toBe(
    'orders: Resolved: Works again after 65 s. The members had no leader. The whole incident lasted 10 min',
  );
});

test('the duration counts from the earliest start, although `since` moves', async () => {
  const alerts = [alert('memberDown', 0, 95, zk1), alert('memberDown', 100, 180, zk1)];
  expect(await closing(alerts)).toBe('orders: Resolved: Works again after 3 min. zk1 did not answer');
});

test('nothing works again during another outage, even one that the target does not get', async () => {
  const alerts = [alert('noLeader', 0, 60), alert('memberDown', 0, 900, zk1)];
  expect(await closing(alerts, { least: 'danger' })).toBe(
    'orders: Resolved: Lasted 60 s. The members had no leader',
  );
});

test('a member that was removed does not work again', async () => {
  expect(await closing([alert('memberDown', 0, 60, zk1)], { members: [] })).toBe(
    'orders: Resolved: Lasted 60 s. zk1 did not answer',
  );
});

test('a silence was a failure only if it is recorded as downtime', async () => {
  const silent = [alert('noneAnswers', 100, 165)];
  expect(await closing(silent)).toBe(
    'orders: Resolved: Reachable again after 60 s. No member answered the console',
  );
  expect(await closing(silent, { downtimes })).toMatch(/^orders: Resolved: Works again after 65 s\. /);
  const alone = [alert('memberDown', 100, 165, zk1)];
  expect(await closing(alone, { isStandalone: true })).toMatch(
    /^orders: Resolved: Reachable again after 60 s\. /,
  );
  expect(await closing(alone, { isStandalone: true, downtimes })).toMatch(
    /^orders: Resolved: Works again after 65 s\. /,
  );
});

test.each([
  [
    alert('certificateNearEnd', 0, 180, zk1),
    'Resolved: Lasted 3 min. The TLS certificate of zk1 was near or past its expiry',
  ],
  [
    alert('stuckLock', 0, 180, { from: ['/a', '/b'], text: 'x holds /a' }),
    'Resolved: Lasted 3 min. A lock was stuck (/a)',
  ],
  [alert('moreZnodes', 0, 180, { since: -86_400_000 }), 'Resolved: Lasted 3 min. Znodes had grown'],
  [alert('dataLost', 0, 180), 'Alert ended after 3 min: Data was lost or replaced'],
])('another problem does not work again: %#', async (one, expected) => {
  expect(await closing([one])).toBe(`orders: ${expected}`);
});

test('an end that was not observed gives an upper bound', async () => {
  expect(await closing([alert('check', 0, 60, { check: 'q' })], { uncheckedUntil: 300 })).toBe(
    'orders: Resolved: Lasted at most 5 min. The check “q” did not pass',
  );
});

test('a webhook keeps its notice', async () => {
  await closing([alert('noLeader', 0, 60)], { type: 'webhook' });
  expect(bodies.at(-1)!.alerts).toEqual([
    {
      status: 'resolved',
      event: 'ended',
      cluster: 'orders',
      label: 'orders',
      kind: 'noLeader',
      member: null,
      tone: 'danger',
      since: '1970-01-01T00:00:00.000Z',
      text: 'It fails',
      incident: expect.any(String),
    },
  ]);
});

test('every kind has a whole sentence that claims nothing about the present', () => {
  for (const kind of problemKindNames)
    for (const more of [{}, zk1])
      expect(pastSentenceOf(alert(kind, 0, 0, more))).not.toMatch(/[%|]|\b(is|are|has|does|keeps|fails)\b/);
});
