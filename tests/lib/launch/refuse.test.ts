import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { refusalPage as english } from '@/lib/i18n/en/refusal-page';
import { refusalPage as chinese } from '@/lib/i18n/zh-CN/refusal-page';
import { refuse } from '@/lib/launch/refuse';

const message = 'The host name "<b>" is not allowed.';
const server = createServer((_, response) => refuse(response, 'BAD_ORIGIN', message, 421));
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

const browser = { accept: 'text/html,*/*', 'accept-language': 'zh-CN,zh;q=0.9' };
const ask = (path: string, headers: Record<string, string>, method = 'GET') =>
  fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, { method, headers });

test('a browser gets a page in its language, which quotes the message as text', async () => {
  const response = await ask('/c/local/tree?path=/api/', browser);
  const page = await response.text();
  expect([response.status, response.headers.get('content-type')]).toEqual([421, 'text/html; charset=utf-8']);
  expect(page).toContain(`<h1>${chinese.host.title}</h1>`);
  expect(page).toContain('&#34;&#60;b&#62;&#34; is not allowed.');
  const chosen = await ask('/', { ...browser, cookie: 'zoodeck_locale=en' });
  expect(await chosen.text()).toContain(`<h1>${english.host.title}</h1>`);
});

test('scripts, writes and the API get the error body', async () => {
  const responses = [ask('/', {}), ask('/', browser, 'POST'), ask('/zk/api/clusters', browser)];
  for (const response of await Promise.all(responses))
    expect(await response.json()).toEqual({ error: { code: 'BAD_ORIGIN', message, details: {} } });
});
