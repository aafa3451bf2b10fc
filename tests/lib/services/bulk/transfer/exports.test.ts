import { randomFillSync } from 'node:crypto';
import { gunzipSync, constants } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import * as exportRoute from '@/app/api/clusters/[cluster]/export/route';
import * as one from '@/app/api/clusters/[cluster]/exports/[id]/route';
import * as exportsRoute from '@/app/api/clusters/[cluster]/exports/route';
import { openBackup } from '@/lib/data/backup/read';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('exports', (port) => [cluster('c', [port])]);

async function fetchFile(path: string, more = ''): Promise<Response> {
  const request = new Request(`http://127.0.0.1:3000/api?path=${path}${more}`, {
    headers: { host: '127.0.0.1:3000' },
  });
  return exportRoute.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
}
const announce = async (path: string): Promise<string> =>
  (await callRoute(exportsRoute.POST, 'POST', 'c', { body: { paths: [path] } })).body.id;
const look = async (id: string, method = 'GET') =>
  (await callRoute(method === 'GET' ? one.GET : one.DELETE, method, 'c', { params: { id } })).body;

beforeAll(async () => {
  for (const path of ['/app', '/app/a', '/app/b'])
    await scene.client.create(path, Buffer.from('hi'), openAcl, 'persistent');
});

/** Creates more data than the stream buffers hold, so that an export cannot finish before it is stopped. */
beforeAll(async () => {
  await scene.client.create('/big', null, openAcl, 'persistent');
  const value = () => randomFillSync(Buffer.alloc(200_000));
  await Promise.all(
    Array.from({ length: 200 }, (_, index) =>
      scene.client.create(`/big/n${index}`, value(), openAcl, 'persistent'),
    ),
  );
});

test('tracks the progress of a backup export until it is done', async () => {
  const id = await announce('/app');
  expect(await look(id)).toMatchObject({ path: '/app', state: 'waiting', nodes: 0 });
  const response = await fetchFile('/app', `&format=backup&id=${id}`);
  expect(response.headers.get('content-disposition')).toBe('attachment; filename="c-app.jsonl.gz"');
  const backup = await openBackup(response.body as unknown as AsyncIterable<Uint8Array>);
  const paths: string[] = [];
  for await (const { nodes } of backup.batches) paths.push(...nodes.map(({ node }) => node.path));
  expect(paths.sort()).toEqual(['', '/a', '/b']);
  expect(await look(id)).toMatchObject({ state: 'done', nodes: 3, bytes: 6, error: null });
});

test('an export of many long paths is fetched by its id alone, with the name of their parent', async () => {
  await scene.client.create('/dubbo', null, openAcl, 'persistent');
  const paths = Array.from(
    { length: 60 },
    (_, index) => `/dubbo/${`dubbo%3A%2F%2F10.0.0.${index}`.padEnd(900, 'x')}`,
  );
  for (const path of paths) await scene.client.create(path, Buffer.from('hi'), openAcl, 'persistent');
  const { body } = await callRoute(exportsRoute.POST, 'POST', 'c', { body: { paths } });
  const fetched = async (query: string) => {
    const request = new Request(`http://127.0.0.1:3000/api?${query}`, {
      headers: { host: '127.0.0.1:3000' },
    });
    return exportRoute.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
  };
  const response = await fetched(`format=jsonl&id=${body.id}`);
  expect(response.headers.get('content-disposition')).toBe('attachment; filename="c-dubbo.jsonl"');
  const text = await response.text();
  expect(paths.filter((path) => !text.includes(path.slice('/dubbo'.length)))).toEqual([]);
  expect(await look(body.id)).toMatchObject({ path: '/dubbo', state: 'done', nodes: 60 });
  expect((await fetched('format=jsonl&id=gone')).status).toBe(404);
  expect((await fetched('format=jsonl')).status).toBe(400);
});

test('reports a missing znode when the export is created, before the download', async () => {
  const { status, body } = await callRoute(exportsRoute.POST, 'POST', 'c', { body: { paths: ['/none'] } });
  expect([status, body.error!.code]).toEqual([404, 'NO_NODE']);
});

test('stopping an export aborts its download and writes the reason in the last line', async () => {
  const id = await announce('/big');
  const reader = (await fetchFile('/big', `&format=backup&id=${id}`)).body!.getReader();
  const parts = [(await reader.read()).value!];
  expect(await look(id, 'DELETE')).toMatchObject({ state: 'stopped', error: { code: 'STOPPED' } });
  const rest = async (): Promise<void> => {
    for (let part = await reader.read(); !part.done; part = await reader.read()) parts.push(part.value);
  };
  await expect(rest()).rejects.toThrow('It was stopped in the console.');
  const text = gunzipSync(Buffer.concat(parts), { finishFlush: constants.Z_SYNC_FLUSH }).toString();
  expect(JSON.parse(text.trimEnd().split('\n').at(-1)!)).toMatchObject({
    end: false,
    why: 'It was stopped in the console.',
  });
  await expect(
    (async () => {
      for await (const _ of (await openBackup([Buffer.from(text)])).batches);
    })(),
  ).rejects.toThrow('it was cut off after');
});

test('an export above the limit of its format returns the reason instead of a file', async () => {
  const response = await fetchFile('/big', '&format=yaml');
  expect(response.headers.get('content-disposition')).toBeNull();
  expect((await response.json()).error).toMatchObject({
    code: 'TOO_MANY',
    message: expect.stringContaining('An export as YAML holds at most 1048576 characters'),
  });
});

test('an export that is stopped before its file is fetched does not begin', async () => {
  const id = await announce('/app');
  await look(id, 'DELETE');
  const response = await fetchFile('/app', `&format=backup&id=${id}`);
  expect(response.status).toBe(400);
  expect((await response.json()).error.message).toBe('It was stopped in the console.');
  expect(await look(id)).toMatchObject({ state: 'stopped', nodes: 0, error: { code: 'STOPPED' } });
});

test('an export stops with the code LEFT when the browser disconnects', async () => {
  const id = await announce('/big');
  const reader = (await fetchFile('/big', `&id=${id}`)).body!.getReader();
  await reader.read();
  await reader.cancel();
  await expect.poll(() => look(id)).toMatchObject({ state: 'stopped', error: { code: 'LEFT' } });
});
