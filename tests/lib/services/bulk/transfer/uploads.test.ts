import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import * as one from '@/app/api/clusters/[cluster]/uploads/[id]/route';
import * as uploadsRoute from '@/app/api/clusters/[cluster]/uploads/route';
import { startBackgroundWork } from '@/lib/services/start';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { dropSingleton } from '../../../../support/singletons';

/** Chunked uploads of files for an import. */

let host: ServicesHost;
beforeEach(() => {
  host = startServices([cluster('c', [1]), cluster('other', [1])]);
});
afterEach(() => host.stop());

const folder = () => path.join(host.dataDir, 'console', 'uploads');

async function send(method: 'POST' | 'PUT' | 'DELETE', body: BodyInit | null, id = '', at = 0, of = 'c') {
  const request = new Request(`http://127.0.0.1:3000/api?at=${at}`, {
    method,
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/octet-stream' },
    body,
    duplex: 'half',
  } as RequestInit);
  const handler = method === 'POST' ? uploadsRoute.POST : one[method];
  const response = await handler(request, { params: Promise.resolve({ cluster: of, id }) });
  return { status: response.status, body: await response.json() };
}

test('uploads a file in parts, accepts a repeated part, and deletes the upload', async () => {
  const head = '{"format":"zoodeck","version":1,"cluster":"c","root":"/kafka"}\n';
  const first = await send('POST', head);
  expect(first.body).toEqual({ id: first.body.id, bytes: head.length, root: '/kafka', cluster: 'c' });
  const { id } = first.body;
  expect((await send('PUT', 'abcdef', id, head.length)).body.bytes).toBe(head.length + 6);
  expect((await send('PUT', 'abc', id, head.length)).body.bytes).toBe(head.length + 3);
  expect((await send('PUT', 'x', id, 1_000)).body.error.message).toBe(
    `The part begins at 1000, and the file has ${head.length + 3} bytes.`,
  );
  expect(readFileSync(path.join(folder(), id), 'utf8')).toBe(`${head}abc`);
  expect((await send('PUT', 'x', id, 0, 'other')).body.error.code).toBe('UNKNOWN_UPLOAD');
  expect((await send('DELETE', null, id)).status).toBe(200);
  expect(readdirSync(folder())).toEqual([]);
  expect((await send('PUT', 'x', id)).body.error.code).toBe('UNKNOWN_UPLOAD');
});

test('rejects an interrupted part and accepts it when it is sent again', async () => {
  const { id } = (await send('POST', 'begin')).body;
  const broken = new ReadableStream({
    start(controller) {
      controller.enqueue(Buffer.from('half'));
      controller.error(new Error('the connection ended'));
    },
  });
  expect((await send('PUT', broken, id, 5)).body.error.message).toContain('send the part again');
  expect((await send('PUT', 'whole', id, 5)).body.bytes).toBe(10);
  expect(readFileSync(path.join(folder(), id), 'utf8')).toBe('beginwhole');
});

test.each([0, 5])('removes the file if an upload is deleted while a part arrives at byte %i', async (at) => {
  const { id } = (await send('POST', 'begin')).body;
  let source!: ReadableStreamDefaultController<Uint8Array>;
  const body = new ReadableStream<Uint8Array>({ start: (controller) => void (source = controller) });
  const part = send('PUT', body, id, at);
  source.enqueue(Buffer.from('more'));
  expect((await send('DELETE', null, id)).status).toBe(200);
  source.close();
  expect((await part).status).not.toBe(200);
  await expect.poll(() => existsSync(path.join(folder(), id))).toBe(false);
});

test('deletes the uploads of an earlier console process at startup', async () => {
  await send('POST', 'left');
  const earlier = host;
  onTestFinished(() => earlier.stop());
  host = startServices([cluster('c', [1])], earlier.dataDir);
  expect(readdirSync(folder()).length).toBeGreaterThan(0);
  dropSingleton('uploads');
  startBackgroundWork();
  expect(existsSync(folder())).toBe(false);
});
