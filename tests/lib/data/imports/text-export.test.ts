import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';
import { checkExports, exportOf } from './generated/check-exports';

const treeOf = (values: Record<string, string | Buffer | null>) =>
  Object.entries(values).map(([path, value]) => ({ path, data: value === null ? null : Buffer.from(value) }));

test.each(['properties', 'yaml', 'json'] as const)(
  'an import of %s gives the bytes of every znode that the export did not name',
  (format) => checkExports(format, format === 'json' ? [(text) => JSON.parse(text)] : []),
);

test('a folder of settings gets the keys that Spring reads, and Chinese stays readable', () => {
  const tree = treeOf({
    '/': null,
    '/url': 'jdbc:mysql://db/a?b=c',
    '/server.port': '8080',
    '/名称': '订单',
  });
  expect(exportOf('properties', tree).text.split('\n')).toEqual([
    '# Zoodeck export (properties) of "/config"',
    '# The exported znode has no value.',
    'server.port=8080',
    'url=jdbc:mysql://db/a?b=c',
    '名称=订单',
    '# End of the export',
    '',
  ]);
  expect(exportOf('yaml', tree).text).toContain(
    '\nserver.port: "8080"\nurl: jdbc:mysql://db/a?b=c\n名称: 订单\n',
  );
});

test('a deeper tree gets paths, and each format names what it cannot hold', () => {
  const tree = treeOf({
    '/': null,
    '/a': null,
    '/a/b.yml': 'c:\n  d: 1\n',
    '/n': null,
    '/x': Buffer.of(0xff),
  });
  const body = (format: 'properties' | 'yaml') => exportOf(format, tree).text.split('\n').slice(1, -2);
  expect(body('properties')).toEqual([
    '# The exported znode has no value.',
    '# Left out (noValue): "/n"',
    '# Left out (binary): "/x"',
    '/a/b.yml=c:\\n  d: 1\\n',
  ]);
  expect(body('yaml')).toEqual([
    '/: null',
    '/a: null',
    '/a/b.yml: |',
    '  c:',
    '    d: 1',
    '/n: null',
    '/x: !!binary /w==',
  ]);
  expect(JSON.parse(exportOf('json', tree).text)).toMatchObject({ '/n': null, '/x': { leftOut: 'binary' } });
});

test.each(['properties', 'yaml', 'json'] as const)('%s that was cut off is refused', async (format) => {
  const { text } = exportOf(format, treeOf({ '/': null, '/a': '1', '/b': '12345' }));
  await expect(parseImport(Buffer.from(text.slice(0, text.indexOf('345'))))).rejects.toThrow(
    format === 'json' ? 'a quote is not closed' : 'so it may be cut off',
  );
});

test('an export can be edited, and saved with a BOM and CRLF', async () => {
  const { text } = exportOf('properties', treeOf({ '/': '', '/a': '1', '/x': Buffer.of(0xff) }));
  const { nodes, unread } = await parseImport(Buffer.from(`\ufeff${text}b=2\n`.replaceAll('\n', '\r\n')));
  expect(nodes.map(({ path, data }) => `${path}=${data}`)).toEqual(['=', '/a=1', '/b=2']);
  expect(unread).toEqual(['/x']);
});

test('an export is recognized below a document marker and other comments', async () => {
  const { text } = exportOf('yaml', [
    ...treeOf({ '/a': '1' }),
    { path: '/x', data: null, why: 'unreadable' },
  ]);
  expect((await parseImport(Buffer.from(`---\n# Orders\n\n${text}`))).unread).toEqual(['/x']);
});

test('the comments and keys of other files are not read as notes of an export', async () => {
  const properties = await parseImport(Buffer.from('# Left out (binary): "/x"\na=1\n'));
  expect(properties.unread).toEqual([]);
  const json = await parseImport(Buffer.from('{"x": {"leftOut": "binary"}}'));
  expect(json).toMatchObject({ nodes: [{ path: '/x.leftOut' }], unread: [] });
});

test('an export that the import would refuse fails with its limit', () => {
  expect(() => exportOf('yaml', treeOf({ '/a': 'x'.repeat(1_048_560) }))).toThrow(
    'An export as YAML holds at most 1048576 characters, and /config has more.',
  );
  const many = Array.from({ length: 100_001 }, (_, index) => ({ path: `/${index}`, data: null }));
  expect(() => exportOf('json', many)).toThrow('at most 100000 znodes');
});
