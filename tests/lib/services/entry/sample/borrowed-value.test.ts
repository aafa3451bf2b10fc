import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { withValue } from '@/lib/services/entry/sample/borrowed-value';
import { cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

// A guide scene changes a value temporarily. A write by another client at any time must be preserved.
const scene = serviceScene('borrowed-value', (port) => [cluster('c', [port])]);
const [old, lent, theirs] = ['old', 'lent', 'theirs'].map((text) => Buffer.from(text)) as [
  Buffer,
  Buffer,
  Buffer,
];
const textAt = async (path: string) => (await scene.client.getData(path)).value.data?.toString() ?? null;

test.each([old, null])('changes a value during the work and restores it afterwards', async (from) => {
  const znode = `/calm-${from === null}`;
  await scene.client.create(znode, from, openAcl, 'persistent');
  await withValue(scene.client, { path: znode, from, to: lent }, 0, async (version) => {
    expect([version, await textAt(znode)]).toEqual([1, 'lent']);
  });
  expect(await textAt(znode)).toBe(from?.toString() ?? null);
});

test('keeps a value that another client wrote before the scene', async () => {
  await scene.client.create('/before', old, openAcl, 'persistent');
  await scene.client.setData('/before', theirs, 0);
  const working = withValue(scene.client, { path: '/before', from: old, to: lent }, 0, async () => undefined);
  await expect(working).rejects.toMatchObject({ code: 'BADVERSION' });
  expect(await textAt('/before')).toBe('theirs');
});

test('keeps a value that another client wrote during the work', async () => {
  await scene.client.create('/during', old, openAcl, 'persistent');
  await withValue(scene.client, { path: '/during', from: old, to: lent }, 0, async (version) => {
    await scene.client.setData('/during', theirs, version);
  });
  expect(await textAt('/during')).toBe('theirs');
});

test('restores a value from a state file in the first format', async () => {
  await scene.client.create('/first', old, openAcl, 'persistent');
  await withValue(scene.client, { path: '/first', from: old, to: lent }, 0, async (version) => {
    const file = path.join(consoleHost().settings.dataDir, 'console', 'guide-value.json');
    writeFileSync(file, JSON.stringify({ path: '/first', base64: old.toString('base64'), version }));
  });
  expect(await textAt('/first')).toBe('old');
});
