import { afterAll, beforeAll, expect, test } from 'vitest';
import { apiCallerOf, startConsole, type RunningConsole } from '../support/console';
import { Writer } from '../support/writer';

/** What the built console compresses, and what browsers may cache. */

let running: RunningConsole;
beforeAll(async () => {
  running = await startConsole({});
  const writer = new Writer(running.serverPort);
  await writer.create('/long', 'a'.repeat(50_000));
  // Long names make long replies of a small folder.
  for (let index = 0; index < 20; index += 1) await writer.create(`/long/${index}${'n'.repeat(1_000)}`);
});
afterAll(() => running?.stop());

const get = (url: string, encoding: string): Promise<Response> =>
  fetch(running.url + url, { headers: { 'accept-encoding': encoding } });
const encodingOf = ({ headers }: Response): string | null => headers.get('content-encoding');
const cluster = '/api/clusters/local';

test.each(['children?path=/long', 'node?path=/long'])('%s is compressed only on request', async (route) => {
  const zipped = await get(`${cluster}/${route}`, 'gzip');
  const plain = await get(`${cluster}/${route}`, 'identity');
  expect([encodingOf(zipped), encodingOf(plain)]).toEqual(['gzip', null]);
  expect(zipped.headers.get('vary')).toContain('accept-encoding');
  expect(Object.keys(await zipped.json())).toEqual(Object.keys(await plain.json()));
});

test('the sizes of a folder, which are serialized in slices, are compressed', async () => {
  const { body } = await apiCallerOf(running, 'local')('POST', 'sizes', { path: '/long' });
  const read = async () => {
    const reply = await get(`${cluster}/sizes/${(body as { id: string }).id}`, 'gzip');
    return [encodingOf(reply), Object.keys((await reply.json()).children).length];
  };
  await expect.poll(read).toEqual(['gzip', 20]);
});

test.each([
  ['a short reply', 'node?path=/zookeeper'],
  ['a revealed value', 'node?path=/long&reveal=1'],
  ['an event stream', 'events'],
  ['a streamed download', 'export?path=/long'],
])('%s is not compressed', async (_, route) => {
  const reply = await get(`${cluster}/${route}`, 'gzip, br');
  expect([reply.status, encodingOf(reply)]).toEqual([200, null]);
  await reply.body?.cancel();
});

test('a page’s scripts, styles and texts are the same in each encoding, and may be cached forever', async () => {
  const page = await (await get('/', 'br')).text();
  const urls = [...page.matchAll(/(?:src=|href=|Map\(\[)"(\/_next\/static\/[^"]+)"/g)].map(([, url]) => url!);
  const texts = urls.find((url) => url.startsWith('/_next/static/page-texts/'));
  expect(texts).toBeDefined();
  // Pages of 0.8.0 request the texts at this path.
  for (const url of new Set([...urls, texts!.replace('/_next/static', '')])) {
    const replies = await Promise.all(['br', 'gzip', 'identity'].map((encoding) => get(url, encoding)));
    expect(replies.map(encodingOf), url).toEqual(['br', 'gzip', null]);
    expect(replies[0]!.headers.get('cache-control'), url).toContain('immutable');
    expect(new Set(await Promise.all(replies.map((reply) => reply.text()))).size, url).toBe(1);
  }
});
