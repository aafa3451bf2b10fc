import { expect, test } from 'vitest';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import { startLearningLimits } from '@/lib/services/core/probes/member-limits';
import { connectTo } from '../support/connect';
import { callRoute, cluster } from '../support/console-host';
import { exported, plan, run, upload } from '../support/import-jobs';
import { startMember } from '../support/member';
import { freePorts } from '../support/ports';
import { serviceScene } from '../support/service-scene';
import { fill } from './python-case';

/** Deletes, copies, exports and imports trees that are unreadable or large. */

const [apachePort, apacheAdmin] = (await freePorts(2)) as [number, number];
const scene = serviceScene('console-trees', (port) => [
  cluster('c', [port]),
  cluster('apache', [apachePort], { adminServer: `http://{host}:${apacheAdmin}/commands` }),
]);

const isThere = async (at: string): Promise<boolean> => (await scene.client.exists(at)).value !== null;

test('delete-unreadable: the plan names an unreadable znode', async () => {
  await fill('unreadable-znode', scene.server.port);
  const view = await plan({ kind: 'deleteTree', paths: ['/shop/app'] });
  const named = [...view.lost, ...view.left].map(({ path: at }) => at);
  expect(named).toContain('/shop/app/key');
});

test('jute-maxbuffer-raised: edits, copies and imports a large value', async () => {
  const member = await startMember('apache', {
    port: apachePort,
    admin: true,
    flags: ['-Djute.maxbuffer=4194304'],
    config: { 'admin.serverPort': apacheAdmin },
  });
  // A JVM's first reply can take longer than the console waits, which would leave the limit unknown for a minute.
  await (await fetch(`http://127.0.0.1:${apacheAdmin}/commands/system_properties`)).text();
  startLearningLimits();
  const client = connectTo(apachePort);
  const isSame = async (at: string, value: Buffer) => (await client.getData(at)).value.data?.equals(value);
  const imported = async (file: Buffer) => {
    const { id } = await upload(file, 'apache');
    const view = await plan(
      { kind: 'import', path: '/shop', upload: id, overwrite: true, prune: false },
      'apache',
    );
    return run(view);
  };
  try {
    await fill('large-value', apachePort);
    const before = (await client.getData('/shop/catalogue')).value.data!;
    const file = await exported('/shop', 'backup', 'apache');
    const after = Buffer.from(before.toString().replace('h7.example', 'h8.example'));
    const body = { path: '/shop/catalogue', data: after.toString('base64'), version: 0 };
    expect((await callRoute(data.PUT, 'PUT', 'apache', { body })).status).toBe(200);
    expect(await isSame('/shop/catalogue', after)).toBe(true);
    const from = { cluster: 'apache', paths: ['/shop/catalogue'] };
    await run(await plan({ kind: 'copyTree', from, to: '/shop/copy' }, 'apache'));
    expect(await isSame('/shop/copy', after)).toBe(true);
    expect(await imported(file)).toMatchObject({ state: 'done', ops: { set: 1 } });
    expect(await isSame('/shop/catalogue', before)).toBe(true);
  } finally {
    client.close();
    await member.stop();
  }
});

test('own-export-over-11-mib: imports a large export unchanged', async () => {
  await fill('large-subtree', scene.server.port);
  const sent = await upload(await exported('/big', 'backup'));
  expect(sent.root).toBe('/big');
  const view = await plan({ kind: 'import', path: '/big', upload: sent.id, overwrite: true, prune: true });
  expect(view).toMatchObject({ state: 'planned', items: 0, unchanged: 25 });
});

test('over-100000-znodes: exports, imports and deletes a large tree', { timeout: 400_000 }, async () => {
  await fill('many-children', scene.server.port);
  const file = await exported('/flat', 'backup');
  const { id } = await upload(file);
  const copy = await plan({ kind: 'import', path: '/flat', upload: id, overwrite: true, prune: false });
  expect(copy).toMatchObject({ items: 0, unchanged: 101_001 });
  const deletion = await plan({ kind: 'deleteTree', paths: ['/flat'] });
  expect(deletion.ops.delete).toBe(101_001);
  expect(await run(deletion, 'flat')).toMatchObject({ state: 'done' });
  expect(await isThere('/flat')).toBe(false);
});
