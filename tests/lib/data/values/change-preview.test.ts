import fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeText } from '@/lib/data/values/bytes';
import { valuePreview } from '@/lib/data/values/change-preview';

const preview = (before: string | undefined, after: string) =>
  valuePreview(before === undefined ? undefined : encodeText(before), encodeText(after));

test.each([
  ['41', '42', { before: '41', after: '42' }],
  [undefined, 'new', { after: 'new' }],
  ['x', '', { before: 'x', after: '""' }],
  ['{"db":{"pool":5},"a":1}', '{"a":1,"db":{"pool":20}}', { field: 'db.pool', before: '5', after: '20' }],
  ['{"a":[1,"x,]"]}', '{"a":[1,"y",{}]}', { field: 'a[1]', before: '"x,]"', after: '"y"', more: 1 }],
  ['{"a":1,"b":2}', '{"a":1}', { field: 'b', before: '2' }],
  ['{"id":9007199254740992}', '{"id":9007199254740993}', { field: 'id', before: '…40992', after: '…40993' }],
  ['# pool\na=1\nb=2\n', 'a=1\nb = 3\n', { field: 'b', before: '2', after: '3' }],
  ['jdbc:mysql://db.example/one', 'jdbc:mysql://db.example/two', { before: '…ple/one', after: '…ple/two' }],
  ['a: 1\nb: 2', 'a: 1\nb: 3', { before: 'a: 1↵b: 2', after: 'a: 1↵b: 3' }],
])('previews the change from %j to %j', (before, after, expected) => {
  expect(preview(before, after)).toEqual(expected);
});

test('binary data is shown in hex, from just before the first difference', () => {
  const [before, after] = [Uint8Array.of(0, 1, 2, 3), Uint8Array.of(0, 1, 2, 255)];
  expect(valuePreview(before, after)).toEqual({ before: '…02 03', after: '…02 ff' });
  expect(valuePreview(null, encodeText('x'))).toEqual({ before: 'null', after: 'x' });
});

test('the one changed field of any JSON document is found', () => {
  const property = fc.property(fc.jsonValue(), fc.jsonValue(), fc.nat(1_000), (first, last, number) => {
    const text = (value: number, indent: number) =>
      JSON.stringify({ first, in: [{ value }], last }, null, indent);
    expect(preview(text(number, 0), text(number + 1, 2))).toEqual({
      field: 'in[0].value',
      before: String(number),
      after: String(number + 1),
    });
  });
  fc.assert(property, { seed: 26 });
});

test('a preview is short and well-formed, also of deep JSON', () => {
  const deep = (leaf: number) => `${'['.repeat(5_000)}${leaf}${']'.repeat(5_000)}`;
  expect(preview(deep(1), deep(2)).after).toMatch(/^…\[{4}2\]{75}…$/);
  const text = fc.string({ unit: 'grapheme', maxLength: 200, size: 'max' });
  const property = fc.property(text, text, text, (start, before, after) => {
    for (const side of Object.values(preview(start + before, start + after))) {
      expect(String(side).length).toBeLessThanOrEqual(82);
      expect(side).not.toMatch(/\p{Surrogate}/u);
    }
  });
  fc.assert(property, { seed: 26 });
});
