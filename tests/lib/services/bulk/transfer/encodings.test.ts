import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import * as declarations from '@/app/api/clusters/[cluster]/encodings/route';
import * as uploads from '@/app/api/clusters/[cluster]/uploads/[id]/route';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { exported, plan, run, upload } from '../../../../support/import-jobs';
import { toLegacy } from '../../../../support/legacy-encodings';
import { serviceScene } from '../../../../support/service-scene';

/** What imports and exports do with text that does not fit its encoding. */
const scene = serviceScene('transfer-encodings', (port) => [cluster('c', [port])]);

const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const make = async (values: Readonly<Record<string, Buffer | null>>): Promise<void> => {
  for (const [path, data] of Object.entries(values))
    await scene.client.create(path, data, openAcl, 'persistent');
};
const valueOf = async (path: string) => (await scene.client.getData(path)).value.data;
const importing = (path: string, name: string, file: Buffer | string, encoding?: 'gbk') =>
  plan({ kind: 'import', path, name, file: Buffer.from(file).toString('base64'), encoding, overwrite: true });

beforeAll(async () => {
  await make({ '/gbk': null, '/latin': null });
  await callRoute(declarations.PUT, 'PUT', 'c', { body: { path: '/gbk', encoding: 'gbk' } });
  await callRoute(declarations.PUT, 'PUT', 'c', { body: { path: '/latin', encoding: 'iso-8859-1' } });
});

test('a plan names the encoding in which its file was read, unless the file is ASCII', async () => {
  // 平台 in GBK is also valid UTF-8.
  const file = Buffer.from('a=\xc6\xbd\xcc\xa8', 'latin1');
  expect((await importing('/read', 'a.properties', file)).fileEncoding).toBe('utf-8');
  expect((await importing('/read', 'a.properties', 'a=1', 'gbk')).fileEncoding).toBeUndefined();
  const chosen = await importing('/read', 'a.properties', file, 'gbk');
  expect(chosen).toMatchObject({ fileEncoding: 'gbk', convertedToUtf8: 1 });
  expect((await importing('/gbk', 'a.properties', file, 'gbk')).convertedToUtf8).toBeUndefined();
  await run(chosen);
  expect(String(await valueOf('/read/a'))).toBe('平台');
});

test('an import skips a text with a character that its encoding lacks, and names it', async () => {
  await make({ '/gbk/old': gbk('北京') });
  const view = await importing('/gbk', 'a.yml', 'new: 北京😀\nold: 😀\nfine: 北京\nbytes: !!binary 5Lit\n');
  const lack = { encoding: 'gbk', character: '😀 (U+1F600)' };
  expect(view.left).toEqual([
    { path: '/gbk/new', why: 'encoding', lack },
    { path: '/gbk/old', why: 'encoding', lack },
  ]);
  await run(view);
  const values = await Promise.all(['old', 'fine', 'bytes'].map((name) => valueOf(`/gbk/${name}`)));
  expect(values).toEqual([gbk('北京'), gbk('北京'), Buffer.from('中')]);
});

test('only ASCII and bytes replace a value whose encoding is not declared', async () => {
  const old = gbk('测试环境');
  await make({ '/plain': null, '/plain/packed': gzipSync('测试') });
  await make(Object.fromEntries(['text', 'ascii', 'bytes'].map((name) => [`/plain/${name}`, old])));
  await make({ '/plain/short': gbk('测试') });
  const file = 'text: 生产\nshort: 生产\nascii: prod\nbytes: !!binary 5Lit\npacked: 生产\n';
  const view = await importing('/plain', 'a.yml', file);
  expect(view.left).toEqual([
    { path: '/plain/short', why: 'otherEncoding' },
    { path: '/plain/text', why: 'otherEncoding' },
  ]);
  expect(view.ops.set).toBe(3);
});

test('an export keeps or names the values that would not come back with their bytes', async () => {
  const values = {
    '/gbk/odd/utf8': Buffer.from('中'),
    // The euro sign of Windows, which is read but never written.
    '/gbk/odd/euro': Buffer.of(0x80),
    '/latin/odd/binary': Buffer.of(0xff, 1, 0xe9),
  };
  await make({ '/gbk/odd': Buffer.from('1'), '/latin/odd': Buffer.from('1'), ...values });
  for (const [path, data] of Object.entries(values)) {
    const top = path.slice(0, path.lastIndexOf('/'));
    const name = path.slice(top.length);
    for (const format of ['csv', 'yaml']) {
      await run(await importing(`/copy-${format}`, '', await exported(top, format)));
      expect(await valueOf(`/copy-${format}${name}`), format).toEqual(data);
    }
    expect(String(await exported(top, 'json'))).toContain(`"${name}": { "leftOut": "binary" }`);
    expect(String(await exported(top, 'properties'))).toContain(`# Left out (binary): "${name}"`);
  }
});

test('an upload shows its text in each encoding, and its root in the chosen one', async () => {
  const file = gbk('path,value,root /配置\r\n/配置/a,北京\r\n');
  const { id, root } = await upload(file);
  const read = async (query: { language: string } | { encoding: 'gbk' }) =>
    (await callRoute(uploads.GET, 'GET', 'c', { params: { id }, query })).body;
  expect(root).toBeNull();
  const { text } = await read({ language: 'zh-CN' });
  expect(text).toMatchObject({ of: 'text', isUtf8: false });
  expect(text?.readings[0]).toEqual({ encoding: 'gbk', start: 'path,value,root /配置' });
  expect((await read({ encoding: 'gbk' })).root).toBe('/配置');
  await run(await importing('/', 'a.csv', file, 'gbk'));
  expect(String(await valueOf('/配置/a'))).toBe('北京');
});
