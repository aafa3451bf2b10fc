import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { openEvents } from '../support/event-stream';
import { startHeldBuild } from '../support/held-build';

/**
 * Tests the console's port while `npm start` builds the console. tests/e2e/first-start.test.ts tests the page in a
 * browser.
 */

test('during the build, pages show the progress and the API answers 503; then the same port serves the console', async () => {
  const { url, child, endBuild } = await startHeldBuild();
  expect(child.output()).toContain(`Progress:          ${url} `);
  for (const address of ['/', '/c/local/tree?path=/a']) {
    const page = await fetch(url + address);
    expect([page.status, page.headers.get('retry-after'), page.headers.get('cache-control')]).toEqual([
      503,
      '2',
      'no-store',
    ]);
    expect(await page.text()).toContain('<h1>Zoodeck is starting</h1>');
  }
  for (const [method, address] of [
    ['GET', '/api/health'],
    ['GET', '/api/health/ready'],
    ['POST', '/api/clusters/local/node'],
    ['POST', '/login'],
  ] as const) {
    const answer = await fetch(url + address, { method });
    expect([answer.status, await answer.json()]).toMatchObject([503, { error: { code: 'STARTING' } }]);
  }
  const events = await openEvents(`${url}/api/start-progress`);
  expect(await events.next('progress')).toMatchObject({ current: 0 });
  endBuild();
  await events.next('ready');
  expect((await fetch(`${url}/api/health`)).status).toBe(200);
  expect((await fetch(`${url}/api/start-progress`)).status).toBe(404);
  expect(await child.stop(20_000)).toBe(0);
});

test('the page follows the sub-path, the language, the theme and the allowed host names', async () => {
  const { url, port } = await startHeldBuild({ ZOODECK_BASE_PATH: '/zk' });
  const page = await fetch(`${url}/zk/`, {
    headers: { 'accept-language': 'en', cookie: 'zoodeck_locale=zh-CN; zoodeck_theme=dark' },
  });
  const html = await page.text();
  expect(html).toContain('<html lang="zh-CN" data-theme="dark">');
  expect(html).toContain('/zk/api/start-progress');
  expect(await (await openEvents(`${url}/zk/api/start-progress`)).next('progress')).toMatchObject({
    current: 0,
  });
  const [foreign] = (await once(
    get({ host: '127.0.0.1', port, headers: { host: 'other.example' } }),
    'response',
  )) as [IncomingMessage];
  expect(foreign.resume().statusCode).toBe(421);
});

test.each([
  { outcome: 'failed', code: 1 },
  { outcome: 'stopped', code: 0 },
])('a build that has $outcome is reported to open pages, and frees the port', async ({ outcome, code }) => {
  const { url, child, endBuild } = await startHeldBuild({ BUILD_FAILS: '1' });
  const events = await openEvents(`${url}/api/start-progress`);
  if (outcome === 'failed') endBuild();
  else process.kill(child.pid, 'SIGINT');
  await events.next(outcome);
  expect(await child.exited).toBe(code);
  await expect(fetch(url)).rejects.toThrow();
});
