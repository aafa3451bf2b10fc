import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { HistoryWriter } from '@/lib/data/history/writer';
import { accounts } from '@/lib/services/core/access/accounts';
import { sendWatchMessages } from '@/lib/services/health/alerts/watch-messages';
import { cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { replaceConsole } from '../../../../support/replacement';
import { watchesOf } from '../../../../support/saved-watches';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';
import { startWebhook, type Webhook } from '../../../../support/webhook';

const reader = { name: 'readers', who: ['user:rita', 'user:admin'], can: ['read'] };
const admin = { name: 'admins', who: ['user:admin'], can: ['all'] };
const accessWith = (...roles: unknown[]) => rulesWith(roles, { masked: [{ paths: ['/config/password'] }] });
const scene = serviceScenePerTest(
  'watch-messages',
  (port) => [cluster('main', [port])],
  accessWith(reader, admin),
);
const me = watchesOf('main', asUser('admin'));
let clock: TestClock;
let hook: Webhook;

const reload = (roles: unknown[], names = ['ops']) =>
  setConfiguredSettings({
    ...consoleHost().settings,
    access: accessWith(...roles),
    alerts: names.map((name) =>
      alertTargetOf(alertEntry.parse({ type: 'webhook', name, url: hook.url }), () => '')!,
    ),
  });

async function change(path: string, text: string): Promise<void> {
  const { position } = await me.list();
  await scene.client.setData(path, Buffer.from(text), -1);
  await expect.poll(async () => (await me.list()).position).toBeGreaterThan(position);
}

/** The first round finds the changes, and the second finds that they have stopped. */
async function messages(): Promise<string[]> {
  await sendWatchMessages();
  await sendWatchMessages();
  return hook.take().map(({ text }) => text.replace(/ http\S+$/, ''));
}

const faultNow = async () => (await me.list()).watches[0]!.targetFault;

beforeEach(async () => {
  clock = installTestClock();
  hook = await startWebhook();
  await reload([reader, admin]);
  await plant(scene.client, {
    '/config/app': '{"pool":20}',
    '/config/password': 'old-secret',
    '/config/n': '0',
  });
  await me.add({ path: '/config', target: 'ops' });
});
afterEach(() => hook.stop());

test('a burst becomes one message, without masked values', async () => {
  await change('/config/app', '{"pool":50}');
  await sendWatchMessages();
  await change('/config/password', 'new-secret');
  await sendWatchMessages();
  expect(hook.take()).toEqual([]);
  expect(await messages()).toEqual([
    [
      '2 differences in the watch of /config',
      '/config/password changed: value masked',
      '/config/app changed: pool: 20 → 50',
    ].join('\n'),
  ]);
  await change('/config/n', '1');
  expect(await messages()).toEqual([]);
  await clock.advance(minuteMs);
  expect(await messages()).toEqual(['1 difference in the watch of /config\n/config/n changed: 0 → 1']);
  await clock.advance(minuteMs);
  expect(await messages()).toEqual([]);
});

test('a message says which secrets changed, and no field of a webhook has one', async () => {
  const provider = (token: string) =>
    `/config/shop.Orders/providers/${encodeURIComponent(`dubbo://app:${token}@10.0.0.1:1/shop.Orders?token=${token}`)}`;
  const values = (word: string, pool: number) => ({
    '/config/db.pwd': `${word}Zq7x`,
    '/config/db': `pool=${pool}\npassword=${word}Zq7x\n`,
    '/config/cache': `redis://:${word}Zq7x@cache:6379/0`,
    '/config/base64': Buffer.from(`user=app\ntoken=${word}Zq7x`).toString('base64'),
  });
  const rule = `/config/shop.Orders/configurators/${encodeURIComponent('override://0.0.0.0/shop.Orders?token=Zq7x&weight=5')}`;
  await plant(scene.client, {
    ...values('Old', 20),
    [provider('Zq7x')]: '',
    [rule]: '',
    '/config/last': 'x',
  });
  await me.untilLine('create /config/last x');
  await sendWatchMessages();
  await sendWatchMessages();
  expect(JSON.stringify(hook.take())).toMatch(/^(?!.*Zq7x).*token=…/);
  for (const [path, value] of Object.entries(values('New', 50))) await change(path, value);
  await clock.advance(minuteMs);
  await sendWatchMessages();
  await sendWatchMessages();
  const [alert] = hook.take();
  expect(JSON.stringify(alert)).not.toMatch(/Zq7x|Old|New/);
  expect(alert!.text.replace(/ http\S+$/, '').split('\n')).toEqual([
    '4 differences in the watch of /config',
    '/config/base64 changed: token: … → …',
    '/config/cache changed: redis://:…@cache:6379/0 → redis://:…@cache:6379/0 (changed secrets: password)',
    '/config/db changed: pool: 20 → 50 and 1 other field (changed secrets: password)',
    '/config/db.pwd changed: … → …',
  ]);
});

test('a message begins with ten differences, and folds the rest into one line', async () => {
  const settings = (value: string) =>
    Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`/config/k${n}`, value]));
  await plant(scene.client, settings('old'));
  await me.untilLine('create /config/k11 old');
  expect(await messages()).toEqual(['1 difference in the watch of /config\n12 znodes created in /config']);
  for (const path of Object.keys(settings(''))) await change(path, 'new');
  await change('/config/n', '0');
  await plant(scene.client, { '/config/n/lock': 'held' });
  await scene.client.delete('/config/n/lock', -1);
  await me.untilLine('delete /config/n/lock held');
  await clock.advance(minuteMs);
  const [first, ...lines] = (await messages())[0]!.split('\n');
  expect([first, lines.length, lines.at(-1)]).toEqual([
    '12 differences in the watch of /config',
    11,
    'Also: 2 more differences; 1 znode changed and changed back; 1 znode came and went below /config/n',
  ]);
});

test('a message that the target refuses is sent later, with the changes since then', async () => {
  hook.status = 500;
  await change('/config/n', '1');
  await messages();
  expect(await faultNow()).toBe('failing');
  hook.status = 200;
  await change('/config/app', '{"pool":50}');
  await clock.advance(minuteMs);
  expect(await messages()).toEqual([expect.stringMatching(/^2 differences in/)]);
  expect(await faultNow()).toBeNull();
});

test('a local user who leaves the group of a role stops sending', async () => {
  await reload([reader, { ...admin, who: ['user:admin', 'group:sre'] }]);
  await me.remove('/config');
  const { users, tokens } = accounts();
  await users.add('lee', 'a long enough password', ['sre']);
  const secret = tokens.add({
    name: 'own',
    owner: 'lee',
    way: 'password',
    groups: [],
    limits: null,
    ends: null,
  });
  const lee = watchesOf('main', { authorization: `Bearer ${secret}` });
  await lee.add({ path: '/config', target: 'ops' });
  await change('/config/n', '1');
  expect(await messages()).toHaveLength(1);
  await users.update('lee', { groups: [] });
  await change('/config/n', '2');
  await clock.advance(minuteMs);
  expect(await messages()).toEqual([]);
});

test('it needs the permission settings, when it is set and when it sends', async () => {
  const rita = watchesOf('main', asUser('rita'));
  expect((await rita.put({ path: '/config', target: 'ops' })).body.error!.code).toBe('FORBIDDEN');
  expect((await me.put({ path: '/config', target: 'other' })).body.error!.code).toBe('UNKNOWN_TARGET');
  await change('/config/n', '1');
  await reload([reader]);
  expect([await messages(), await faultNow()]).toEqual([[], 'forbidden']);
  expect((await me.put({ path: '/config', mode: 'node' })).status).toBe(403);
  await reload([reader, admin], []);
  expect([await messages(), await faultNow()]).toEqual([[], 'removed']);
  expect((await me.put({ path: '/config', target: null })).body.watches).toMatchObject([
    { targetFault: null },
  ]);
});

test('a replaced console keeps sending, and says that it is replaced', async () => {
  replaceConsole();
  await change('/config/n', '1');
  expect(await messages()).toEqual([
    expect.stringMatching(/^From the replaced console on .*: 1 difference in/),
  ]);
});

test('a znode that the console may no longer read is sent, without its earlier values', async () => {
  await change('/config/n', 'secret');
  await scene.client.setACL('/config/n', [{ perms: 31, scheme: 'digest', id: 'other:aGFzaA==' }], -1);
  await clock.advance(minuteMs);
  await me.untilLine('acl /config/n');
  expect((await messages())[0]!.split('\n')).toEqual([
    '1 difference in the watch of /config',
    '/config/n is no longer readable by the console, so its changes are not reported',
  ]);
});

test('a message leaves out ignored subtrees, although another watch records them', async () => {
  await me.add({ path: '/config/n' });
  await me.add({ path: '/config', ignored: ['/config/n'] });
  await change('/config/n', '1');
  expect(await messages()).toEqual([]);
  await change('/config/app', '{"pool":50}');
  await me.untilLine('set /config/app 20 → 50');
  expect(await messages()).toEqual([expect.stringMatching(/^1 difference in/)]);
});

test('a message does not count the writes of the previous one, although the history has merged them', async () => {
  const flush = vi.spyOn(HistoryWriter.prototype, 'flush');
  onTestFinished(() => flush.mockRestore());
  for (let count = 1; count <= 21; count += 1) await change('/config/n', String(count));
  expect(await messages()).toEqual([expect.stringMatching(/\(21 writes\)$/)]);
  await change('/config/n', 'last');
  (flush.mock.contexts.at(-1) as HistoryWriter)['compact']();
  await clock.advance(minuteMs);
  expect(await messages()).toEqual(['1 difference in the watch of /config\n/config/n changed: 21 → last']);
});
