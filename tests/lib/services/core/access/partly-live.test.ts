import { beforeAll, expect, test } from 'vitest';
import * as stream from '@/app/api/clusters/[cluster]/events/[stream]/route';
import * as events from '@/app/api/clusters/[cluster]/events/route';
import type { WatchTarget } from '@/lib/api/live';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { accounts } from '@/lib/services/core/access/accounts';
import { callRoute, cluster } from '../../../../support/console-host';
import { loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Live events for a user with a role for /app/orders, and closing a stream when its login or token is revoked. */

const roles = [
  { name: 'orders', who: ['token:orders'], on: { paths: ['/app/orders/**'] }, can: ['read'] },
  { name: 'all', who: ['token:boss'], can: ['read'] },
];
const scene = serviceScene('partly-live', (port) => [cluster('c', [port])], loginWith(roles));

const tokenOf = (name: string) =>
  accounts().tokens.add({ name, owner: null, groups: [], limits: null, ends: null })!;
const headersOf = (token: string) => ({ authorization: `Bearer ${token}` });

const create = (path: string) => scene.client.create(path, Buffer.from('xmark'), openAcl, 'persistent');
beforeAll(async () => {
  for (const path of ['/app', '/app/orders', '/app/xmark']) await create(path);
});

async function listen(token: string, lastEventId = '') {
  const headers = { host: '127.0.0.1:3000', ...headersOf(token), 'last-event-id': lastEventId };
  const request = new Request('http://127.0.0.1:3000/api', { headers });
  const response = await events.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
  const heard = { status: response.status, text: '', isOver: false, id: '', lastId: () => '' };
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  void (async () => {
    for (let part = await reader.read(); !part.done; part = await reader.read()) heard.text += part.value;
    heard.isOver = true;
  })();
  heard.id = (await until('hello', () => /"stream":"([^"]+)"/.exec(heard.text)?.[1]))!;
  heard.lastId = () => [...heard.text.matchAll(/^id: (.*)$/gm)].at(-1)![1]!;
  return { ...heard, heard, end: () => reader.cancel() };
}

/** Returns the stream's text without the list of watches, which only echoes the request. */
const newsOf = ({ heard }: { readonly heard: { readonly text: string } }): string =>
  heard.text.replace(/^event: watches\n.*\n/gm, '');

const watch = (token: string, id: string, watches: readonly WatchTarget[]) =>
  callRoute(stream.PUT, 'PUT', 'c', { params: { stream: id }, body: { watches }, headers: headersOf(token) });

const all: readonly WatchTarget[] = ['/', '/app', '/app/xmark', '/xmark'].flatMap((path) => [
  { path, mode: 'node' },
  { path, mode: 'subtree' },
]);

test('a stream has the user’s own events, but no event, zxid or count of hidden changes', async () => {
  const own = tokenOf('orders');
  const boss = tokenOf('boss');
  const ann = await listen(own);
  const whole = await listen(boss);
  const { body } = await watch(own, ann.id, all);
  expect(body.watches.map(({ active }: { active: boolean }) => active)).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
    false,
    false,
  ]);
  await watch(boss, whole.id, [{ path: '/', mode: 'subtree' }]);
  const hidden = [
    await create('/xmark'),
    await create('/app/xmark/deep'),
    await scene.client.setData('/app/xmark', null, -1),
    await scene.client.setData('/app', null, -1),
    await create('/app/xmark2'),
  ];
  await until('the other stream has them', () => whole.heard.text.includes('xmark2') || undefined);
  const seen = await create('/app/orders/new');
  await scene.client.delete('/app/orders/new', -1);
  await until('the events', () => /"deleted","path":"\/app\/orders\/new"/.test(ann.heard.text) || undefined);
  expect(newsOf(ann)).not.toContain('xmark');
  expect(ann.heard.text).toContain(formatZxid(seen.zxid));
  for (const { zxid } of hidden) expect(ann.heard.text).not.toContain(formatZxid(zxid));
  expect(ann.heard.text.match(/^id: .*:(\d{1,15})$/m)).toBe(null);

  const last = ann.heard.lastId();
  await ann.end();
  await create('/app/xmark3');
  await create('/app/orders/later');
  const again = await listen(own, last);
  expect(again.heard.text).toContain('"resumed":true');
  await until('what it missed', () => again.heard.text.includes('/app/orders/later') || undefined);
  expect(newsOf(again)).not.toContain('xmark');
  expect((await watch(boss, again.id, all)).status).toBe(404);
  const other = await listen(boss, again.heard.lastId());
  expect(other.id).not.toBe(again.id);
  for (const { end } of [whole, again, other]) await end();
});

test('a stream closes before the next event when its token is revoked', async () => {
  accounts().tokens.remove('orders');
  const token = tokenOf('orders');
  const ann = await listen(token);
  await watch(token, ann.id, [{ path: '/app/orders', mode: 'subtree' }]);
  await create('/app/orders/before');
  await until('an event', () => ann.heard.text.includes('/app/orders/before') || undefined);
  accounts().tokens.remove('orders');
  await create('/app/orders/after');
  await until('the end', () => ann.heard.isOver || undefined);
  expect(ann.heard.text).not.toContain('/app/orders/after');
});
