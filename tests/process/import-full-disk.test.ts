import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import * as uploads from '@/app/api/clusters/[cluster]/uploads/route';
import { cluster, startServices } from '../support/console-host';
import { removeDir, tempDir } from '../support/temp';

/** An import upload must not use the disk space that the console's history needs. */

const tidy: (() => unknown)[] = [];
afterAll(async () => {
  for (const step of tidy.reverse()) await step();
});

test('rejects an upload that does not fit on the console’s disk, and leaves no partial file', async () => {
  const folder = await tempDir('small-disk');
  tidy.push(() => removeDir(folder));
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=96m', 'tmpfs', folder]);
  tidy.push(() => execFileSync('umount', [folder]));
  const host = startServices([cluster('c', [1])], path.join(folder, 'data'));
  tidy.push(() => host.stop());
  const send = async (megabytes: number) => {
    let left = megabytes;
    const body = new ReadableStream({
      pull(controller) {
        if (left > 0) controller.enqueue(Buffer.alloc(1_048_576));
        else controller.close();
        left -= 1;
      },
    });
    const headers = { host: '127.0.0.1:3000', 'content-type': 'application/octet-stream' };
    const init = { method: 'POST', headers, body, duplex: 'half' } as RequestInit;
    const response = await uploads.POST(new Request('http://127.0.0.1:3000/api', init), {
      params: Promise.resolve({ cluster: 'c' }),
    });
    return { status: response.status, body: await response.json() };
  };
  expect((await send(4)).status).toBe(200);
  const refused = await send(60);
  expect([refused.status, refused.body.error.code]).toEqual([507, 'DISK_FULL']);
  expect(refused.body.error.message).toContain(folder);
  expect(readdirSync(path.join(folder, 'data', 'console', 'uploads'))).toHaveLength(1);
});
