import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { silenceCovers, silenceOf } from '@/lib/api/silences';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { silencedLabels } from '@/lib/services/health/alerts/alertmanager-labels';
import { conditionOf } from '@/lib/services/health/alerts/conditions';
import { Delivery, type RoundContext } from '@/lib/services/health/alerts/delivery';
import type { Condition } from '@/lib/services/health/alerts/notices';
import { receiversOf } from '@/lib/services/health/alerts/sent-alerts';
import { wordCount } from '@/lib/services/health/alerts/word-limit';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startWebhook, type Webhook } from '../../../../support/webhook';

/** What a webhook and a Slack target receive about applications, brokers and the znodes of checks. */

const clusters = [cluster('a', [1])];
let hook: Webhook;
let host: ServicesHost;
let deliveries: Delivery[];
let now: number;

const targetsWith = (more: object = {}) =>
  ['webhook', 'slack'].map((type) =>
    alertTargetOf(alertEntry.parse({ type, url: hook.url, ...more }), () => null)!,
  );

function start(more: object = {}): void {
  deliveries = targetsWith(more).map((target) => new Delivery(target, clusters, now));
}

beforeEach(async () => {
  hook = await startWebhook();
  host = startServices(clusters);
  now = 0;
  start();
});
afterEach(async () => {
  await host.stop();
  await hook.stop();
});

function finding(name: string, en: string, more: Partial<Problem>): Condition {
  return conditionOf('a', {
    kind: 'dubbo',
    tone: 'danger',
    member: null,
    target: name,
    application: name,
    paths: [`/dubbo/com.mall.${name}.Api`],
    since: now,
    value: 1,
    against: null,
    isCertain: true,
    words: { system: 'Dubbo', named: 'yes', en, zh: en, nextEn: 'Start it.', nextZh: '', others: 'no' },
    ...more,
  });
}
const down = (name: string, affected = 1) =>
  finding(name, `${name} has no provider`, { isDown: true, affected });
const warned = (name: string) => finding(name, `${name} has an unused rule`, { tone: 'warn' });
const ofMembers = (kind: string, member: string | null = null): Condition => ({
  cluster: 'a',
  kind,
  member,
  tone: 'danger',
  since: now,
  text: kind,
});

/** Returns what both targets received in this time. */
async function pass(seconds: number, conditions: readonly Condition[], context: RoundContext = {}) {
  for (const end = now + seconds * 1_000; now < end; now += 10_000)
    for (const delivery of deliveries) await delivery.deliver(conditions, now, () => false, context);
  const alerts = hook.take();
  const lines = hook.chat.splice(0);
  for (const text of [...lines, ...alerts.map(({ text }) => text)].flatMap((one) => one.split('\n')))
    expect(wordCount(text), text).toBeLessThanOrEqual(42);
  return {
    alerts: alerts.map(
      ({ status, event, tone, kind, target }) => `${status} ${event} ${tone} ${target ?? kind}`,
    ),
    chat: lines.map((text) => text.replace(/( \(since [^)]+\))?( http\S+)?$/gm, '')),
    links: lines.map((text) => /http\S+$/.exec(text)?.[0]),
  };
}
const nothing = { alerts: [], chat: [], links: [] };

test('each application has its own start and end, whatever else is open', async () => {
  const standing = down('report');
  await pass(120, [standing]);
  expect(await pass(120, [standing, down('pay')])).toMatchObject({
    alerts: ['firing opened danger pay'],
    chat: ['a: pay has no provider'],
  });
  expect(await pass(120, [standing])).toMatchObject({
    alerts: ['resolved ended danger pay'],
    chat: ['a: Resolved: Lasted 110 s. pay was down'],
  });
});

test('an application with a standing warning reports each outage and its end, but no deployment', async () => {
  await pass(120, [warned('pay')]);
  expect(await pass(30, [down('pay')])).toEqual(nothing);
  expect(await pass(120, [warned('pay')])).toEqual(nothing);
  for (const restarts of [false, true]) {
    expect(await pass(120, [down('pay')])).toMatchObject({
      alerts: ['firing escalated danger pay'],
      chat: ['a: Now critical: pay has no provider'],
    });
    if (restarts) start();
    expect(await pass(120, [warned('pay')])).toMatchObject({
      alerts: ['firing changed warn pay'],
      chat: ['a: No longer down: pay has an unused rule'],
    });
  }
  expect(await pass(120, [])).toMatchObject({
    alerts: ['resolved ended danger pay'],
    chat: [expect.stringMatching(/Resolved: .* Dubbo had a problem with pay$/)],
  });
});

test('an outage does not improve when its consumers stop, and lasts only from its own start', async () => {
  await pass(600, [warned('pay')]);
  const outage = down('pay');
  await pass(120, [outage]);
  expect(await pass(120, [{ ...outage, tone: 'warn' }])).toEqual(nothing);
  expect((await pass(120, [])).chat).toEqual(['a: Resolved: Lasted 3 min 50 s. pay was down']);
});

test('applications that vanish after ZooKeeper was silent say so, and other problems are named', async () => {
  now = 200_000;
  const lastSilence = () => ({ from: 60_000, to: 150_000 });
  const recoveryOf = () => ({ works: () => true, isStandalone: false, downtimes: () => [], lastSilence });
  expect((await pass(60, [down('pay', 2), down('cart'), warned('web')], { recoveryOf })).chat).toEqual([
    'a: After ZooKeeper itself did not answer for 90 s: 2 applications are down: pay, cart. Other problems: web',
  ]);
});

test('a critical finding does not hide the outage of its own application', async () => {
  await pass(120, [finding('pay', 'pay lacks one interface', {})]);
  expect((await pass(120, [down('pay')])).chat).toEqual(['a: Worse: pay has no provider']);
});

test.each([
  ['stuckQueue', { others: 'no' }, { others: '1' }, 'and 1 other queue'],
  ['kafka', { en: 'x', others: 'no' }, { en: 'x', others: '1' }, '1 more problem'],
  ['drift', { more: 'no' }, { more: '2' }, '2 saved comparisons'],
  ['notCompared', { more: 'no' }, { more: '1' }, 'nor could 1 other'],
] as const)('a standing %s hides no second one', async (kind, one, two, counted) => {
  const found = (words: object) => {
    const given = {
      system: 'Kafka',
      named: 'no',
      zh: 'x',
      nextEn: '',
      nextZh: '',
      path: '/jobs',
      comparison: 'daily',
      fault: 'x',
      several: 'no',
      ...words,
    };
    return [finding('', '', { kind, target: undefined, tone: 'warn', against: 1, words: given })];
  };
  await pass(120, found(one));
  for (let turn = 0; turn < 2; turn += 1) {
    expect((await pass(120, found(two))).chat).toEqual([expect.stringContaining(counted)]);
    expect((await pass(120, found(one))).chat).toEqual([expect.stringMatching(/^a: Improved: /)]);
  }
});

test('behind one address, a further missing voter sends a message', async () => {
  const missing = (value: number) => [
    finding('', '', { kind: 'unlistedDown', target: undefined, value, against: 5, words: { shared: 'yes' } }),
  ];
  await pass(120, missing(1));
  for (let turn = 0; turn < 2; turn += 1) {
    expect((await pass(120, missing(2))).chat).toEqual(['a: Also: The leader is missing 2 of 5 voters']);
    expect((await pass(120, missing(1))).chat).toEqual([]);
  }
});

test('300 applications that vanish within 20 s are one message, which names the worst and ZooKeeper’s outage', async () => {
  now = 200_000;
  const downtimes = () => [{ from: 60_000, to: 150_000 }];
  const context = { recoveryOf: () => ({ works: () => true, isStandalone: false, downtimes }) };
  const all = Array.from({ length: 300 }, (_, index) => down(`app${index}`, index));
  for (const count of [2, 100]) expect(await pass(10, all.slice(0, count), context)).toEqual(nothing);
  expect(await pass(30, all, context)).toEqual(nothing);
  const { alerts, chat, links } = await pass(10, all, context);
  expect(alerts).toEqual(all.toReversed().map(({ target }) => `firing opened danger ${target}`));
  expect(chat).toEqual([
    'a: After ZooKeeper itself was down for 90 s: 300 applications are down: app299, app298, app297, app296 and 296 more',
  ]);
  expect(links).toEqual([expect.stringMatching(/\/c\/a\/alerts$/)]);
  await pass(30, all.slice(0, 150), context);
  expect((await pass(200, [], context)).chat).toEqual([
    expect.stringMatching(/app299 was down\. Also ended: app298, .* and 295 more$/),
  ]);
  now += 600_000;
  expect((await pass(60, [down('late')], context)).chat).toEqual(['a: late has no provider']);
});

test('deployments delay an outage’s message by at most 20 s, and are not named in it', async () => {
  const sent: number[] = [];
  for (let round = 0; round < 12; round += 1) {
    const deployed = [1, 2, 3, 4].map((index) => down(`round${round}-${index}`));
    const { chat } = await pass(10, [down('pay'), ...deployed]);
    if (chat.length > 0) sent.push(round * 10);
    expect(chat.join()).not.toContain('round');
  }
  expect(sent).toEqual([50]);
});

test('a mixed message leads with the worst problem, after ZooKeeper’s own', async () => {
  const { chat } = await pass(60, [warned('cart'), down('pay'), ofMembers('dataLost')]);
  expect(chat).toEqual(['a: dataLost\na: 2 problems. pay has no provider. Also: cart']);
});

test.each([
  [{ applications: ['order*'] }, ['order', 'order-admin']],
  [{ applications: ['order'] }, ['order']],
  [{ paths: ['/dubbo/com.mall.order.*/**'] }, ['order']],
  [{ paths: ['/dubbo/com.mall.pay.Api/providers/**'], applications: ['order'] }, ['order', 'pay']],
  [{ paths: ['/dubbo/com.mall.orde/**'] }, []],
])('a target with %j gets %j, and the outages of the whole cluster', async (limits, names) => {
  start(limits);
  const all = [...['order', 'order-admin', 'pay'].map((name) => down(name)), ofMembers('memberDown', 'zk1')];
  expect((await pass(90, all)).alerts).toEqual(names.map((name) => `firing opened danger ${name}`));
  expect((await pass(90, [...all, ofMembers('noLeader')])).alerts).toEqual(['firing opened danger noLeader']);
});

test('an open alert is not resolved because its znodes leave the target’s limits', async () => {
  start({ paths: ['/dubbo/com.mall.pay*/**'] });
  await pass(60, [down('pay')]);
  expect(await pass(300, [{ ...down('pay'), paths: ['/services/pay'] }])).toEqual(nothing);
  expect((await pass(90, [])).alerts).toEqual(['resolved ended danger pay']);
});

test.each([
  [{ paths: ['dubbo'] }, /must be a path such as/],
  [{ paths: [] }, /at least one entry/],
  [{ applications: ['*-service'] }, /may end with \*/],
])('the limit %j is refused', (limits, message) => {
  const { error } = alertEntry.safeParse({ type: 'slack', url: hook.url, ...limits });
  expect(error?.issues[0]?.message).toMatch(message);
});

const znodeOfCheck = (target: string): Condition => ({
  ...ofMembers('check'),
  check: 'ready',
  target,
  text: target,
});

test.each([
  ['dubbo', {}, (name: string) => down(name)],
  ['check', { check: 'ready' }, znodeOfCheck],
])('the one %s alert of release 1.0.0 ends with the last of its findings', async (kind, more, heir) => {
  const stored = { ...ofMembers(kind), ...more, sent: { tone: 'danger', incident: '0123456789abcdef' } };
  const insert = journalDatabase().prepare(
    'INSERT INTO alertsTold (target, cluster, condition) VALUES (?, ?, ?)',
  );
  for (const { key } of targetsWith().flatMap(receiversOf)) insert.run(key, 'a', JSON.stringify(stored));
  start();
  const unread = { whyUnchecked: () => ({ en: 'it is unread', zh: '' }) };
  expect(await pass(300, [], unread)).toEqual(nothing);
  await pass(10, []);
  const first = await pass(300, [heir('one'), heir('two')]);
  expect(first.alerts).toEqual(['firing opened danger one', 'firing opened danger two']);
  start();
  expect(await pass(300, [heir('one'), heir('two')])).toEqual(nothing);
  expect((await pass(300, [heir('two'), heir('new')])).alerts).toEqual([
    'firing opened danger new',
    'resolved ended danger one',
  ]);
  const last = await pass(300, [heir('new')]);
  expect(last.alerts.toSorted()).toEqual(
    [`resolved ended danger ${kind}`, 'resolved ended danger two'].sort(),
  );
  expect(last.chat).toEqual([expect.stringMatching(/^a: Resolved: [^:]*two[^:]*$/)]);
});

test('a silence covers its own subject, or all if it names none, in the console as in Alertmanager', () => {
  const silences = [
    { kind: 'dubbo', member: 'pay' },
    { kind: 'dubbo', member: null },
    { kind: 'check', member: 'ready' },
    { kind: 'check', member: 'ready', target: '/one' },
    silenceOf({ kind: 'check' as const, member: null, check: 'ready', words: { unread: 'yes' } }),
  ] as const;
  const problems = [
    down('pay'),
    down('cart'),
    znodeOfCheck('/one'),
    znodeOfCheck('/two'),
    { ...ofMembers('check'), check: 'ready' },
  ];
  const expected = [['pay'], ['pay', 'cart'], ['/one', '/two', undefined], ['/one'], [undefined]];
  const covered = (covers: (silence: (typeof silences)[number], problem: Condition) => boolean) =>
    silences.map((silence) => problems.filter((one) => covers(silence, one)).map(({ target }) => target));
  expect(covered(silenceCovers)).toEqual(expected);
  expect(
    covered((silence, problem) =>
      Object.entries(silencedLabels({ ...silence, cluster: 'a', until: 1 }, 'console')).every(
        ([name, value]) => (problem[name as keyof Condition] ?? '') === value,
      ),
    ),
  ).toEqual(expected);
});
