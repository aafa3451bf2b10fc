import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { BackupsResponse } from '@/lib/api/backups';
import { startConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';

test('the console closes the file of a download that nobody reads', async () => {
  const running = await startConsole({ ensemble: true });
  onTestFinished(() => running.stop());
  const api = new ConsoleApi(running.url);
  // A small file would be read to its end, which closes it too.
  await api.create('/large', randomBytes(600_000).toString('base64'));
  const { folders } = await api.get<BackupsResponse>('backups');
  const settings = { name: 'nightly', when: 'daily at 02:30', timeZone: 'UTC', keep: 9, folder: folders[0] };
  await api.send('POST', 'backups', { ...settings, paths: ['/large'] });
  const { schedules } = await api.when<BackupsResponse>('backups', (reply) =>
    reply.schedules.some((one) => one.name === 'nightly' && one.files.length > 0 && one.running === null),
  );
  const { id, files } = schedules.find((one) => one.name === 'nightly')!;
  const url = new URL(`${running.url}/api/clusters/local/backups/${id}/files/${files[0]!.name}`);

  for (let count = 0; count < 10; count += 1) {
    const socket = net.connect(Number(url.port), url.hostname);
    socket.write(`GET ${url.pathname} HTTP/1.1\r\nHost: ${url.host}\r\n\r\n`, () => socket.destroy());
    await once(socket, 'close');
  }
  expect((await fetch(url, { method: 'HEAD' })).status).toBe(200);
  expect((await (await fetch(url)).bytes()).length).toBe(files[0]!.bytes);

  const descriptors = `/proc/${running.child.pid}/fd`;
  const openFiles = () => fs.readdirSync(descriptors).map((fd) => fs.readlinkSync(`${descriptors}/${fd}`));
  await expect.poll(() => openFiles().filter((file) => file.endsWith(files[0]!.name))).toEqual([]);
});
