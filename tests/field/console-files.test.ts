import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { cluster } from '../support/console-host';
import { fieldCases } from '../support/field-cases.ts';
import { plan, run, upload } from '../support/import-jobs';
import { serviceScene } from '../support/service-scene';

/** Tests importing users' files and exporting trees, through the console and a server. */

const scene = serviceScene('console-files', (port) => [cluster('c', [port])]);
const folder = path.join(fieldCases, 'console');

const make = async (nodes: Readonly<Record<string, string>>): Promise<void> => {
  for (const [at, value] of Object.entries(nodes))
    await scene.client.create(at, Buffer.from(value), openAcl, 'persistent');
};
const valueOf = async (at: string): Promise<string | undefined> =>
  (await scene.client.getData(at)).value.data?.toString();
const isThere = async (at: string): Promise<boolean> => (await scene.client.exists(at)).value !== null;

/** Imports a case's file. If the case has several files, `name` gives the file after a slash. */
async function importing(name: string, to: string, prune = false) {
  const [one = '', chosen] = name.split('/');
  const file = chosen ?? readdirSync(path.join(folder, one)).find((other) => other !== 'README')!;
  const sent = await upload(readFileSync(path.join(folder, one, file)));
  const asked = { kind: 'import', path: to, upload: sent.id, name: file, overwrite: true, prune } as const;
  return { root: sent.root, view: await plan(asked) };
}
/** Runs an import, and returns the znodes that it created below a path, with their values. */
async function created(name: string, to: string): Promise<Record<string, string | undefined>> {
  const done = await run((await importing(name, to)).view);
  const rows: [string, string | undefined][] = [];
  for (const { path: at } of done.sample)
    if (at !== to) rows.push([at.slice(to.length + 1), await valueOf(at)]);
  return Object.fromEntries(rows);
}

test('import-env-file: imports a .env file', async () => {
  expect(await created('import-env-file', '/env')).toEqual({ DB_HOST: 'db1.example', DB_PORT: '5432' });
});

test('import-json-key-twice: rejects JSON with a repeated key', async () => {
  const { view } = await importing('import-json-key-twice', '/twice');
  expect(view).toMatchObject({ state: 'failed', items: 0 });
  expect(view.error?.message).toMatch(
    /^settings.json has an error in line 1: the key "\/app\/host" appears twice/,
  );
});

test('import-json-numbers: keeps numbers as they are written', async () => {
  expect(await created('import-json-numbers', '/numbers')).toEqual({
    app: undefined,
    'app/last-id': '9223372036854775807',
    'app/version': '1.10',
    'app/ratio': '2.0',
    'app/limit': '1e3',
  });
});

test('import-nested-json: flattens nested JSON to dotted names', async () => {
  expect(await created('import-nested-json', '/nested')).toEqual({
    'shop.eu.currency': 'EUR',
    'shop.eu.limit': '7',
  });
});

test('import-not-yaml: reads the same settings from both formats', async () => {
  const wanted = { 'server.port': '8080', 'spring.datasource.url': 'jdbc:postgresql://db1.example/orders' };
  for (const [index, file] of ['application.properties', 'application.yaml'].entries())
    expect(await created(`import-not-yaml/${file}`, `/not-yaml-${index}`), file).toEqual(wanted);
});

test('import-spring-empty-list: imports an empty list as an empty value', async () => {
  expect(await created('import-spring-empty-list', '/empty-list')).toEqual({
    'access.allowed[0]': 'web',
    'access.allowed[1]': 'mobile',
    'access.denied': '',
  });
});

test('import-toml-sections: rejects TOML and names the format', async () => {
  const { view } = await importing('import-toml-sections', '/toml');
  expect(view).toMatchObject({ state: 'failed', items: 0 });
  expect(view.error?.message).toMatch(/settings\.toml.*it is TOML/);
});

test('import-yaml-tags: rejects custom tags and suggests storing the file', async () => {
  const { view } = await importing('import-yaml-tags', '/tags');
  expect(view.error?.message).toMatch(
    /^rules.yaml has an error in line 2: .*!SHARDING.*“Store the file as it is”/,
  );
});

test('import-ephemeral: skips ephemerals in the file', async () => {
  const { view } = await importing('import-ephemeral', '/kafka-new');
  expect(view.left).toEqual([{ path: '/kafka-new/controller', why: 'ephemeral' }]);
  await run(view);
  expect(await isThere('/kafka-new/controller')).toBe(false);
  expect(await valueOf('/kafka-new/controller_epoch')).toBe('7');
});

test('import-live-ephemeral: leaves an existing ephemeral unchanged', async () => {
  await make({ '/kafka': '' });
  const now = '{"version":1,"brokerid":2}';
  await scene.client.create('/kafka/controller', Buffer.from(now), openAcl, 'ephemeral');
  const { view } = await importing('import-live-ephemeral', '/kafka');
  expect(view).toMatchObject({ items: 0, left: [{ path: '/kafka/controller', why: 'ephemeral' }] });
  expect(await valueOf('/kafka/controller')).toBe(now);
});

test('import-prune-unreadable: does not delete an unreadable znode', async () => {
  await make({ '/prod': '', '/prod/app': '', '/prod/app/open': '1' });
  const closed: readonly Acl[] = [{ perms: 31, scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' }];
  await scene.client.create('/prod/app/secret', Buffer.from('x'), closed, 'persistent');
  const { view } = await importing('import-prune-unreadable', '/prod', true);
  expect(view.ops.delete).toBe(0);
  expect(view.left.map(({ path: at }) => at)).toContain('/prod/app/secret');
});

test('import-nifi-migrator: imports state and skips locks', async () => {
  const { root, view } = await importing('import-nifi-migrator', '/nifi-new');
  expect(root).toBe('/nifi');
  const lock = '/nifi-new/leaders/Cluster Coordinator/lock-0000000004';
  expect(view.left).toEqual([{ path: lock, why: 'ephemeral' }]);
  await run(view);
  const state = (await scene.client.getData('/nifi-new/components/5f2c1d84-019a-1000')).value.data;
  expect(state?.toString('latin1')).toBe('\x01\0\0\0\x01\x01\0\x04id.0\x01\0\x07a.csv.1');
  expect(await isThere(lock)).toBe(false);
});

test('import-zoocreeper: imports a zoocreeper dump', async () => {
  const { view } = await importing('import-zoocreeper', '/');
  expect(view.ops.create).toBe(2);
  await run(view);
  expect(await valueOf('/shop/currency')).toBe('EUR');
});

test('own-export-into-root: reports the root of an export', async () => {
  expect((await importing('own-export-into-root', '/kafka')).root).toBe('/kafka');
});

test('plan-one-change-unnamed: names the only changed znode', async () => {
  await make({ '/p': '', '/p/a': '1', '/p/b': '2' });
  const { view } = await importing('plan-one-change-unnamed', '/p');
  expect(view).toMatchObject({ unchanged: 1, sample: [{ op: 'set', path: '/p/b' }] });
});

test('spring-properties: creates one znode per property', async () => {
  await make({ '/config': '' });
  await run((await importing('spring-properties', '/config/orders')).view);
  expect(await valueOf('/config/orders/server.port')).toBe('8080');
  expect(await valueOf('/config/orders/spring.application.name')).toBe('orders');
});

test('zk-shell-json: imports a zk-shell dump', async () => {
  const { view } = await importing('zk-shell-json', '/');
  expect(view.ops.create).toBe(2);
  await run(view);
  expect(await valueOf('/app/retries')).toBe('3');
});

test('zkui-indented-comment: accepts an indented comment', async () => {
  const { view } = await importing('zkui-indented-comment', '/zkui');
  expect(view.sample.map(({ path: at }) => at)).toContain('/zkui/app/a');
});

test('zkui-masked-password: does not overwrite a password with its mask', async () => {
  await make({ '/mask': '', '/mask/app': '', '/mask/app/db.password': 'real' });
  const { view } = await importing('zkui-masked-password', '/mask');
  expect(view.left).toEqual([{ path: '/mask/app/db.password', why: 'masked' }]);
  await run(view);
  expect(await valueOf('/mask/app/db.password')).toBe('real');
});

test('zkui-remove-then-add: keeps a znode that is removed and added again', async () => {
  await make({ '/rep': '', '/rep/app': '', '/rep/app/feature': 'on' });
  await run((await importing('zkui-remove-then-add', '/rep')).view, 'rep');
  expect(await valueOf('/rep/app/feature')).toBe('on');
});

test('zkui-utf16: reads a UTF-16 file', async () => {
  const { view } = await importing('zkui-utf16', '/wide');
  expect(view.sample.map(({ path: at }) => at)).toContain('/wide/app/a');
});

test('every import and export case has a test', () => {
  const files = /^(delete-(?!name-)|import-|jute-|own-export-|over-|plan-|spring-|zk-shell-|zkui-)/;
  const cases = readdirSync(folder).filter((name) => files.test(name));
  const own = [import.meta.filename, path.join(import.meta.dirname, 'console-trees.test.ts')]
    .map((file) => readFileSync(file, 'utf8'))
    .join();
  expect(existsSync(folder)).toBe(true);
  expect(cases.filter((name) => !own.includes(`'${name}: `))).toEqual([]);
});
