import { expect, test } from 'vitest';
import { applyEdits } from '@/lib/data/formats/edits';
import type { FieldShape } from '@/lib/data/editing/fields/document';
import { fieldChanges } from '@/lib/data/editing/review/field-changes';
import { indentedPair } from '@/lib/data/editing/review/indented-pair';
import { textDiff } from '@/lib/base/text-diff';
import { Random } from '../../../sim/random';

test.each<[FieldShape, string, string, string[] | undefined]>([
  ['json', '{"r":[{"to":"a"}]}', '\ufeff{"r":[{"to":"b"}]}', ['r[0].to: "a" → "b"']],
  ['json', '[1,2,3]', '[0,1,2,3]', ['[0]: - → 0']],
  ['json', '[1,1,1]', '[2,1,1]', ['[0]: 1 → 2']],
  ['json', '[{"id":1,"n":1}]', '[{"id":0},{"id":1,"n":2}]', ['[0]: - → {id: 0}', '[1].n: 1 → 2']],
  ['json', '[9007199254740992]', '[9007199254740993]', ['[0]: 9007199254740992 → 9007199254740993']],
  ['json', '{"a":1,"b":2}', '{"b":2, "a":1}', []],
  ['json', '{"a":1}', '{"a":1,"a":2}', undefined],
  ['yaml', 'a:\n  b: 1\nc: [x]', 'a:\n  b: "1"', ['a.b: 1 → "1"', 'c: ["x"] → -']],
  ['yaml', 'a: 1\n---\na: 2', 'a: 1\n---\na:', ['[1].a: 2 → null']],
  ['properties', 'a.b=\\u4e2d', 'a.b=', ['a.b: 中 → ']],
])('lists the changes of %s %j to %j', async (shape, old, now, expected) => {
  const found = await fieldChanges(shape, old, now);
  expect(found?.map(({ field, before = '-', after = '-' }) => `${field}: ${before} → ${after}`)).toEqual(
    expected,
  );
});

test.each([
  [0, 5_000],
  [2, 5_000],
  [0, 5],
  [2, 5],
])(
  '500 KB with the indentation %i and a change in every %ith item is compared precisely',
  async (indent, step) => {
    const routes = (to: string) =>
      JSON.stringify(
        Array.from({ length: 10_000 }, (_, id) => ({
          id,
          from: '/orders/of/customers',
          to: id % step === 1 ? to : 'a',
        })),
        null,
        indent,
      );
    const before = routes('a');
    const after = routes('b');
    expect(
      textDiff(before, after)
        .map(([, , from, to]) => after.slice(from, to))
        .join(''),
    ).toBe('b'.repeat(10_000 / step));
    expect(await fieldChanges('json', before, after)).toHaveLength(10_000 / step);
  },
);

test('applying a diff always reproduces the new text', () => {
  for (let seed = 1; seed <= 500; seed += 1) {
    const random = new Random(seed);
    const text = () =>
      Array.from({ length: random.int(0, seed % 100 === 0 ? 8_000 : 12) }, () =>
        random.pick(['a', ' ', '\n', '😀', `${random.int(0, 999)}\n`]),
      ).join('');
    const before = text();
    const after = text();
    expect(
      applyEdits(
        before,
        textDiff(before, after).map(([fromA, toA, fromB, toB]) => ({
          span: [fromA, toA],
          text: after.slice(fromB, toB),
        })),
      ),
    ).toBe(after);
  }
});

test.each([
  ['{"a":1}', '{"a":[1,2]}', true],
  ['{"a": 1}\n', '{"a": 1, "b": {}}\n', true],
  ['{"a": 1,"b":2}', '{"a": 1,"b":3}', true],
  ['', '[1]', true],
  ['{"a":1}', '{"a": 1}', false],
  ['{"a":1}', '{"a": 2}', false],
  ['[1]', '[2]\n', false],
  ['[1]', '\ufeff[1]', false],
  ['[1]', '[\n  1\n]', false],
  ['[1]', '[1 2]', false],
])('the diff of %j and %j is pretty-printed: %s', (before, after, expected) =>
  expect(indentedPair(before, after) !== null).toBe(expected),
);
