import { expect, test } from 'vitest';
import { formatFor, loadFormat, readDocument, type FieldShape } from '@/lib/data/editing/fields/document';
import { matchesOf, rowsOf, visibleRows } from '@/lib/data/editing/fields/rows';

async function rowsIn(shape: FieldShape, text: string) {
  const document = readDocument(formatFor(await loadFormat(shape), text), text);
  if ('reason' in document) throw new Error(document.reason);
  return rowsOf(document);
}

async function expectComments(shape: FieldShape, text: string, comments: object): Promise<void> {
  for (const lineEnd of ['\n', '\r\n']) {
    const rows = await rowsIn(shape, text.replaceAll('\n', lineEnd));
    const found = rows.filter(({ comment }) => comment !== '').map(({ name, comment }) => [name, comment]);
    expect(Object.fromEntries(found)).toEqual(comments);
  }
}

test.each([
  ['above and beside a key', 'a: 1\n# 主库\n# 勿改\nb: 2 # 上限\nc: 3', { b: '主库\n勿改\n上限' }],
  [
    'of a section',
    'a: 1\n# one\nb: # two\n  # three\n  c: 1 # four',
    { b: 'one\ntwo', 'b.c': 'three\nfour' },
  ],
  ['of a header that is set apart', '# Copyright\n\na: 1\n\n# heading\n\nb: 2', {}],
  ['before a document', '# header\n---\n# one\na: 1\n---\n# two\nb: 1', { '[0].a': 'one', '[1].b': 'two' }],
  ['in values', 'a: "x # y"\nb: x#y\nc: \'x\n  # y\'\nd: |\n  # y\ne: 1', {}],
  [
    'around a block scalar',
    'a: |- # one\n  # text\n# two\nb: "x # y" # three',
    { a: 'one', b: 'two\nthree' },
  ],
  ['of an empty value', 'a: # one\n# two\nb:\n# three\nc: 1', { a: 'one', b: 'two', c: 'three' }],
  ['at the end of the block before', 'a:\n  b: 1\n  # more\nc: 1', {}],
  ['of another setting that is commented out', '# 旧库\n# url: old\npool: 1\n#hosts:\n#  - a\nb: 1', {}],
  ['of an earlier value', '# 主库\n# url: old\nurl: new', { url: '主库' }],
  ['below a setting that is commented out', '# old:\n#   b: 1\n# 上限\npool: 1', { pool: '上限' }],
  [
    'that only look like settings',
    '# 单位: 毫秒\n# default: 30\n# TODO: raise\n# 0: off\n# pool: how many may wait\npool: 1',
    { pool: '单位: 毫秒\ndefault: 30\nTODO: raise\n0: off\npool: how many may wait' },
  ],
  ['with rulers', '#######\n## 缓存\n# -----\na: 1', { a: '缓存' }],
  [
    'of list items',
    'a:\n  # one\n  - b: 1 # two\n  # gone\n  # - x\n  - y # three',
    { 'a[0]': 'one', 'a[0].b': 'two', 'a[1]': 'three' },
  ],
  [
    'in brackets',
    'a: [b, c] # one\nd: { # two\n  # three\n  e: 1, # four\n  f: 2 }',
    { a: 'one', d: 'two', 'd.e': 'three\nfour' },
  ],
  [
    'with anchors',
    'a: &x # one\n  b: 1 # two\n# three\nc: *x # four',
    { a: 'one', 'a.b': 'two', c: 'three\nfour' },
  ],
])('YAML comments %s', (_, text, comments) => expectComments('yaml', text, comments));

test.each([
  ['above a key', '# header\n\n# 超时\n! ms\na=1\nb=2', { a: '超时\nms' }],
  ['in values', 'a=1 # value\nb=x\\\n  # value\nc=1', {}],
  ['of settings that are commented out', '# old\n#x=1\na=1\n# 主库\n#b=old\nb=new', { b: '主库' }],
  ['in escapes', '# \\u8d85\\u65f6\na=1', { a: '超时' }],
  ['before another document', 'a=1\n# end\n#---\nb=1', {}],
  ['of an empty value', 'a=\n# 0=off\nb=1', { b: '0=off' }],
])('properties comments %s', (_, text, comments) => expectComments('properties', text, comments));

test('the filter finds comments, and shows the contents of a section that it finds', async () => {
  const rows = await rowsIn('yaml', '# 数据源\ndb:\n  url: x\n  pool: 2 # 连接池\nlog: info');
  const found = (filter: string) =>
    visibleRows(rows, new Set(), matchesOf(rows, new Map(), filter).fields).map(({ name }) => name);
  expect(found('连接池')).toEqual(['db', 'db.pool']);
  expect(found('数据源')).toEqual(['db', 'db.url', 'db.pool']);
});
