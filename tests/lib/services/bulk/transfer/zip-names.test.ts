import { unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';
import { openAcl } from '@/lib/protocol/data';
import { cluster } from '../../../../support/console-host';
import { exported } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

/** Every znode name survives a zip, whose files can be unpacked on Windows, macOS and Linux. */
const scene = serviceScene('zip-names', (port) => [cluster('c', [port])]);

const names = [
  ...String.raw`back\slash ..\up a:b a%3Ab *?"<>| .znode .ZNODE %2Eznode .zoodeck-export.json Case case CASE`.split(
    ' ',
  ),
  ...'CON nul.txt com1 dot. .git .DS_Store ._a draft~ ~$x .a.swp __proto__ [Content_Types].xml'.split(' '),
  'space ',
  '\u00e9',
  'e\u0301',
  'x'.repeat(300),
  `${'x'.repeat(300)}y`,
  '订'.repeat(100),
];

async function zipOf(top: string, paths: readonly string[], own: Buffer | null = null): Promise<Buffer> {
  await scene.client.create(top, own, openAcl, 'persistent');
  for (const path of paths) await scene.client.create(top + path, Buffer.from(path), openAcl, 'persistent');
  return exported(top, 'zip');
}

async function valuesIn(file: Uint8Array, keepTop = false): Promise<Record<string, string | undefined>> {
  const { nodes } = await parseImport(file, { keepTop });
  return Object.fromEntries(nodes.map(({ path, data }) => [path, data?.toString()]));
}

test('awkward names get portable files, and come back as they were', async () => {
  const deep = Array.from({ length: 30 }, (_, depth) => `/${'d'.repeat(200)}`.repeat(depth + 1));
  const paths = [...names.flatMap((name) => [`/${name}`, `/${name}/${name}`]), ...deep];
  const file = await zipOf('/names', paths, Buffer.from('own'));
  const entries = Object.entries(unzipSync(file));
  const files = entries.map(([name]) => name.replace(/\/$/, ''));
  for (const name of files.flatMap((one) => one.split('/'))) {
    expect(name).not.toMatch(/[\\:*?"<>|]|[. ]$|^(con|nul|com1)(\.|$)/i);
    expect(Buffer.byteLength(name)).toBeLessThanOrEqual(255);
  }
  expect(Math.max(...files.map((one) => Buffer.byteLength(one)))).toBeLessThan(800);
  expect(new Set(files.map((one) => one.normalize().toLowerCase())).size).toBe(files.length);

  const values = { '': 'own', ...Object.fromEntries(paths.map((path) => [path, path])) };
  expect(await valuesIn(file)).toEqual(values);
  const repacked = zipSync(Object.fromEntries(entries.map(([name, data]) => [`folder/${name}`, data])));
  expect(await valuesIn(repacked)).toEqual(values);
  expect(Object.keys(await valuesIn(repacked, true)).sort()).toEqual(
    Object.keys(values)
      .map((path) => `/folder${path}`)
      .sort(),
  );
});

test('an ordinary tree has no manifest, even with ephemerals', async () => {
  await zipOf('/solr', ['/schema.xml', '/100%', '/lang', '/lang/stopwords.txt']);
  await scene.client.create('/solr/live', null, openAcl, 'ephemeral');
  const file = await exported('/solr', 'zip');
  expect(Object.keys(unzipSync(file)).sort()).toEqual([
    '100%',
    'lang/',
    'lang/.znode',
    'lang/stopwords.txt',
    'schema.xml',
  ]);
});

test.each([
  ['/single', ['/conf', '/conf/a']],
  ['/office', ['/mimetype', '/content.xml']],
  ['/leaf', []],
])('%s is not taken for another kind of zip', async (top, paths) => {
  expect(await valuesIn(await zipOf(top, paths))).toEqual(
    Object.fromEntries(paths.map((path) => [path, path])),
  );
});

test('without a manifest, names are not decoded, and a damaged manifest is refused', async () => {
  const files = { 'a%3Ab': Buffer.from('1'), 'lang\\en.txt': Buffer.from('2') };
  expect(await valuesIn(zipSync(files))).toEqual({ '/a%3Ab': '1', '/lang/en.txt': '2' });
  for (const text of ['{', '{"renamed":{"a%3Ab":"/../x"}}'])
    await expect(valuesIn(zipSync({ ...files, '.zoodeck-export.json': Buffer.from(text) }))).rejects.toThrow(
      'its file .zoodeck-export.json is damaged',
    );
});
