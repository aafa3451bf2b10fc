import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { treeOf } from '../../../../support/change-kinds';
import { cluster } from '../../../../support/console-host';
import { exported, plan, run, upload } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

/** An import changes only the part of the tree that it names. */
const scene = serviceScene('subtree', (port) => [cluster('c', [port])]);

const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] }];
const lines = (...objects: object[]): string =>
  Buffer.from(objects.map((one) => JSON.stringify(one)).join('\n')).toString('base64');
const request = { kind: 'import', overwrite: true, prune: true } as const;
const backupHead = { format: 'zoodeck', version: 2, root: '/' };
const planHead = { format: 'zoodeck-plan', version: 1, root: '/app' };

test.each(['backup', 'jsonl', 'csv', 'zip', 'yaml', 'json'])(
  'one subtree of a %s file is restored',
  async (format) => {
    const { client } = scene;
    const top = `/${format}`;
    for (const name of ['', '/billing', '/billing/a', '/billing/b', '/billing2', '/other'])
      await client.create(`${top}${name}`, Buffer.from('saved'), openAcl, 'persistent');
    const saved = await treeOf(client, `${top}/billing`);
    const { id } = await upload(await exported(top, format));
    for (const name of ['', '/billing', '/billing/a', '/billing2', '/other'])
      await client.setData(`${top}${name}`, Buffer.from('later'), -1);
    await client.delete(`${top}/billing/b`, -1);
    for (const name of ['/billing/new', '/new'])
      await client.create(`${top}${name}`, null, openAcl, 'persistent');
    const outside = async () => (await treeOf(client, top)).filter((line) => !/\/billing[ /]/.test(line));
    const before = await outside();

    const planned = await plan({ ...request, upload: id, path: `${top}/billing`, subtree: '/billing' });
    expect(planned.ops).toEqual({ create: 1, set: 2, acl: 0, delete: 1 });
    expect(await run(planned, 'billing')).toMatchObject({ state: 'done', faultCount: 0 });
    expect(await treeOf(client, `${top}/billing`)).toEqual(saved);
    expect(await outside()).toEqual(before);
  },
);

test('rejects a subtree that is not in the file, so that pruning deletes nothing', async () => {
  const nodes = [
    { path: '/app', data: null, acl },
    { path: '/secret', unread: true },
  ];
  const file = lines(backupHead, ...nodes, { end: true, nodes: 1, unread: 1 });
  const restore = (subtree: string) => plan({ ...request, path: '/app', file, subtree });
  await expect(restore('/ap')).rejects.toThrow('it has no znode /ap below its root');
  await expect(restore('/secret/key')).rejects.toThrow('it lacks /secret/key, which could not be read');
  await expect(restore('app')).rejects.toThrow('does not start with /');
  await expect(
    plan({ ...request, path: '/app', file: lines(planHead, { end: true }), subtree: '/a' }),
  ).rejects.toThrow('A plan file runs as a whole');
});

test('pruning keeps what the backup could not read within the subtree', async () => {
  for (const path of ['/kept', '/kept/secret']) await scene.client.create(path, null, openAcl, 'persistent');
  const nodes = [
    { path: '/app', data: null, acl },
    { path: '/app/secret', unread: true },
  ];
  const file = lines(backupHead, ...nodes, { end: true, nodes: 1, unread: 1 });
  const planned = await plan({ ...request, path: '/kept', file, subtree: '/app' });
  expect(planned).toMatchObject({ items: 0, left: [{ path: '/kept/secret', why: 'unread' }] });
});

test.each(['db', '/db/', '/../db', '//db'])('rejects a line with the path %s', async (path) => {
  const message = `line 2: "${path}" is not a valid path`;
  const planFile = lines(planHead, { op: 'create', path, text: 'x', acl }, { end: true });
  expect(await plan({ ...request, path: '/app', file: planFile })).toMatchObject({
    state: 'failed',
    error: { message: expect.stringContaining(message) },
  });
  for (const line of [
    { path, data: null, acl },
    { path, unread: true },
  ]) {
    const file = lines(backupHead, line, { end: true, nodes: 1 });
    await expect(plan({ ...request, path: '/app', file })).rejects.toThrow(message);
  }
});
