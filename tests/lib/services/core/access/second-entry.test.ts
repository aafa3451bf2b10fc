import { beforeAll, expect, test } from 'vitest';
import type { ChangesResponse } from '@/lib/api/changes';
import { startRecognizing } from '@/lib/services/core/identity/recognize';
import { cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { askRoute, routes } from '../../../../support/routes';
import { serviceScene } from '../../../../support/service-scene';
import { dropSingleton } from '../../../../support/singletons';
import { sendTo, typeInto } from '../../../../support/terminal';
import { until } from '../../../../support/wait';

/** Masks and approval rules apply to other entries for the same members, whatever their chroot. */

const chroots = {
  first: '',
  app: '/app',
  config: '/kafka/config',
  users: '/kafka/config/users',
  ledgers: '/ledgers/00',
  shop: '/shop/config',
  retired: '/retired/config',
};
const scene = serviceScene(
  'second-entry',
  (port) => Object.entries(chroots).map(([id, chroot]) => cluster(id, [port], { chroot })),
  rulesWith([{ name: 'team', who: ['user:ann'], can: ['edit', 'delete', 'jobs'] }], {
    masked: [{ clusters: ['first'], paths: ['/app/secret'] }],
    approval: [{ clusters: ['first'], paths: ['/app/locked/**'] }],
  }),
);
const headers = asUser('ann');
const value = 'hunter-mark-7';
const encoded = Buffer.from(value).toString('base64');

beforeAll(async () => {
  const values = [
    '/app/secret',
    '/app/locked',
    '/kafka/config/users/ann',
    '/kafka/config/topics/orders',
    '/ledgers/00/0000/L0001',
    '/shop/config/users/ann',
    '/retired/config/users/ann',
  ];
  const signs = ['/kafka/brokers', '/kafka/admin', '/retired/brokers', '/retired/admin'];
  await plant(scene.client, {
    ...Object.fromEntries(values.map((path) => [path, value])),
    ...Object.fromEntries([...signs, '/ledgers/LAYOUT', '/ledgers/cookies'].map((path) => [path, null])),
  });
  await startRecognizing();
});

/** Returns the readers that show the znode's value. */
async function showing(id: string, path: string): Promise<string[]> {
  const send = sendTo(id, headers);
  const body = { path, text: value, places: ['value'], matchCase: false };
  const search = await send<{ id: string }>('searches', { method: 'POST', body });
  const found = await until('the search ends', async () => {
    const view = await send<{ state: string; results: unknown[] }>(`searches/${search.id}`);
    return view.state === 'done' ? view.results : undefined;
  });
  const exporting = routes.find((route) => route.id === 'GET clusters/[cluster]/export')!;
  const file = await askRoute(exporting, {
    headers,
    params: { cluster: id },
    query: `path=${path}&format=csv`,
  });
  expect(file.status).toBe(200);
  const node = await send<object>('node', { query: { path } });
  const terminal = await typeInto(id, `get ${path}`, [], headers);
  await send('data', { method: 'PUT', body: { path, data: encoded, version: await versionOf(id, path) } });
  const { changes } = await send<ChangesResponse>('changes', { query: { path } });
  const answers = {
    search: found.length > 0 ? value : '',
    export: file.text,
    node,
    terminal,
    changes: await send<object>(`changes/${changes[0]!.id}`),
  };
  return Object.entries(answers).flatMap(([reader, answer]) =>
    [value, encoded].some((text) => JSON.stringify(answer).includes(text)) ? [reader] : [],
  );
}

const versionOf = async (id: string, path: string): Promise<number> =>
  (await scene.client.exists(`${chroots[id as keyof typeof chroots]}${path}`)).value!.version;

test.each([
  ['app', '/secret'],
  ['config', '/users/ann'],
  ['users', '/ann'],
  ['ledgers', '/0000/L0001'],
])('no reader of the entry %s shows %s', async (id, path) => {
  expect(await showing(id, path)).toEqual([]);
});

test.each([
  ['config', '/topics/orders'],
  ['shop', '/users/ann'],
])('every reader of the entry %s shows the ordinary value of %s', async (id, path) => {
  expect(await showing(id, path)).toEqual(['search', 'export', 'node', 'terminal', 'changes']);
});

test('a change through an entry with a chroot needs approval', async () => {
  const body = { path: '/locked', data: '', version: 0 };
  await expect(sendTo('app', headers)('data', { method: 'PUT', body })).rejects.toMatchObject({
    code: 'APPROVAL_REQUIRED',
  });
  await typeInto('app', 'set /locked other', [], headers);
  expect(await versionOf('app', '/locked')).toBe(0);
});

test('a system that only another entry has seen stays masked after it is gone, and after a restart', async () => {
  const read = (id: string, path: string) => sendTo(id, headers)<object>('node', { query: { path } });
  const masked = { data: null, dataOmitted: 'masked' };
  expect(await read('first', '/retired/config/users/ann')).toMatchObject(masked);
  await scene.client.delete('/retired/brokers', -1);
  dropSingleton('secretRoots');
  expect(await read('retired', '/users/ann')).toMatchObject(masked);
});
