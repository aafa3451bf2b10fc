import { expect, onTestFinished, test } from 'vitest';
import { connectTo } from '../../../../support/connect';
import { cluster, startServices } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { startInProcess } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';

test('a job sends smaller transactions if the member has a lower jute.maxbuffer than the console knows', async () => {
  const dir = await tempDir('low-limit');
  const server = await startInProcess(dir, {}, { 'jute.maxbuffer': '100000' });
  const host = startServices([cluster('c', [server.port], { juteMaxBuffer: 1_000_000 })]);
  const client = connectTo(server.port);
  onTestFinished(async () => {
    await client.close();
    await host.stop();
    await server.close();
    await removeDir(dir);
  });
  const names = Array.from({ length: 30 }, (_, at) => `/from/n${at}`);
  await plant(client, Object.fromEntries(names.map((path) => [path, path.padEnd(10_000)])));
  const from = { cluster: 'c', paths: ['/from'] };
  const copied = await run(await plan({ kind: 'copyTree', from, to: '/to', into: false }));
  expect(copied).toMatchObject({ state: 'done', done: 31, faultCount: 0 });
  expect(host.warnings).toContain('session');
  expect((await client.getData('/to/n29')).value.data?.toString()).toBe('/from/n29'.padEnd(10_000));
  expect(await run(await plan({ kind: 'restore', job: copied.id }), 'to')).toMatchObject({
    state: 'done',
    done: 31,
  });
});
