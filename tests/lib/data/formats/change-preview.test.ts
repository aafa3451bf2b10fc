import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { encodeText } from '@/lib/data/values/bytes';
import { valuePreview } from '@/lib/data/formats/change-preview';

/** The marks have their own tests in text-changes.test.ts. */
const preview = (before: string | undefined, after: string) => ({
  ...valuePreview(before === undefined ? undefined : encodeText(before), encodeText(after)),
  unchanged: undefined,
});

test.each([
  ['41', '42', { before: '41', after: '42' }],
  [undefined, 'new', { after: 'new' }],
  ['x', '', { before: 'x', after: '""' }],
  ['{"db":{"pool":5},"a":1}', '{"a":1,"db":{"pool":20}}', { field: 'db.pool', before: '5', after: '20' }],
  ['{"a":[1,"x,]"]}', '{"a":[1,"y",{}]}', { field: 'a[1]', before: '"x,]"', after: '"y"', more: 1 }],
  ['{"a":1,"b":2}', '{"a":1}', { field: 'b', before: '2' }],
  [
    '{"id":9007199254740992}',
    '{"id":9007199254740993}',
    { field: 'id', before: '9007199254740992', after: '9007199254740993' },
  ],
  ['# pool\na=1\nb=2\n', 'a=1\nb = 3\n', { field: 'b', before: '2', after: '3', moreInText: 1 }],
  [
    '{"to":"a.example:1/orders?zone=x","n":1}',
    '{"to":"b.example:1/orders?zone=y","n":2}',
    {
      field: 'to',
      before: '"a.example:1/orders?zone=…',
      after: '"b.example:1/orders?zone=…',
      more: 1,
      moreInText: 1,
    },
  ],
  [
    'jdbc:mysql://db.example/one',
    'jdbc:mysql://db.example/two',
    { before: 'jdbc:mysql://db.example/one', after: 'jdbc:mysql://db.example/two' },
  ],
  ['a[0]=1,\\\n  2\nb=2', 'a[0]=1,\\\n  3\nb=2', { field: 'a[0]', before: '1,2', after: '1,3' }],
  [
    'log:\n  root: WARN # why\n',
    'log:\r\n  root: ERROR\r\n',
    { field: 'log.root', before: 'WARN', after: 'ERROR', moreInText: 1 },
  ],
  [
    'to:\n- a: 1\n  b: x\nc: 1',
    'to:\n- a: 1\n  b: y\nc: 2',
    { field: 'to[0].b', before: 'x', after: 'y', more: 1 },
  ],
  ['a: 1\n---\na: 2', 'a: 1\n---\na: 3', { field: 'a', before: '2', after: '3' }],
  ['a: &x\n  b: 1\nc: *x', 'a: &x\n  b: 2\nc: *x', { field: 'a.b', before: '1', after: '2' }],
  ['a: |\n  b: 1\nc: 1', 'a: |\n  b: 2\nc: 1', { field: 'a', before: '|↵b: 1', after: '|↵b: 2' }],
  ['a: "x # 1"\nb:', 'a: "x # 2"\nb:', { field: 'a', before: '"x # 1"', after: '"x # 2"' }],
  ['a: 1\nb: 2', 'a: 1', { field: 'b', before: '2' }],
  ['a: 1\na: 2', 'a: 1\na: 3', { before: 'a: 1↵a: 2', after: 'a: 1↵a: 3' }],
  ['To: me\nHi', 'To: us\nHi', { before: 'To: me↵Hi', after: 'To: us↵Hi' }],
])('previews the change from %j to %j', (before, after, expected) => {
  expect(preview(before, after)).toEqual(expected);
});

test.each(['欢迎语=你好', 'Foo$Bar.timeout=3', '/api/**=anon', 'c: 2', 'a\\ b=1'])(
  'names a property beside the line %s',
  (line) => {
    expect(preview(`a.b=1\n${line}`, `a.b=9\n${line}`)).toEqual({ field: 'a.b', before: '1', after: '9' });
  },
);

test('binary data is shown in hex, from just before the first difference', () => {
  const before = Uint8Array.of(0, 1, 2, 3);
  const after = Uint8Array.of(0, 1, 2, 255);
  expect(valuePreview(before, after)).toEqual({ before: '…02 03', after: '…02 ff' });
  const padded = (byte: number) => Uint8Array.of(byte, ...Array.from({ length: 20 }, (_, at) => at), byte);
  expect(valuePreview(padded(254), padded(255)).moreInText).toBe(1);
  expect(valuePreview(null, encodeText('x'))).toEqual({ before: 'null', after: 'x' });
});

test('the one changed field of any JSON document is found', async () => {
  const property = fc.property(fc.jsonValue(), fc.jsonValue(), fc.nat(1_000), (first, last, number) => {
    const text = (value: number, indent: number) =>
      JSON.stringify({ first, in: [{ value }], last }, null, indent);
    expect(preview(text(number, 0), text(number + 1, 2))).toEqual({
      field: 'in[0].value',
      before: String(number),
      after: String(number + 1),
    });
  });
  await fc.assert(property, { seed: 26 });
});

test('the one changed field of any block-style YAML document is found', async () => {
  const line = fc.string({ unit: fc.constantFrom(...'ab :#-"\'\\[{|&'), maxLength: 12 });
  const scalar = fc.oneof(
    line,
    fc.array(line).map((lines) => lines.join('\n')),
    fc.lorem({ maxCount: 40, size: 'max' }),
    fc.integer(),
  );
  const { value: other } = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 4 }, scalar, fc.array(tie('value')), fc.dictionary(line, tie('value'))),
  }));
  const style = fc.record({ indent: fc.integer({ min: 2, max: 4 }), indentSeq: fc.boolean() });
  const property = fc.property(other, other, style, fc.nat(1_000), (first, last, options, number) => {
    const text = (value: number) => stringify({ first, in: [{ value }], last }, options);
    expect(preview(text(number), text(number + 1))).toEqual({
      field: 'in[0].value',
      before: String(number),
      after: String(number + 1),
    });
  });
  await fc.assert(property, { numRuns: 60 });
});

test('a preview is short and well-formed, also of deep JSON', async () => {
  const deep = (leaf: number) => `${'['.repeat(5_000)}${leaf}${']'.repeat(5_000)}`;
  expect(preview(deep(1), deep(2)).after).toMatch(/^…\[{24}2\]{24}…$/);
  const text = fc.string({ unit: 'grapheme', maxLength: 200, size: 'max' });
  const property = fc.property(text, text, text, (start, before, after) => {
    for (const side of Object.values(preview(start + before, start + after)).map(String)) {
      expect(side.length).toBeLessThanOrEqual(131);
      expect(side).not.toMatch(/\p{Surrogate}/u);
    }
  });
  await fc.assert(property, { seed: 26 });
});
