import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSameApartFromIgnored, selectedIn } from '@/lib/data/compare/keep-ignored';
import { isPlainlyDifferent, isPlainlyDifferentText } from '@/lib/data/compare/plainly-different';
import { exampleOf } from './generated/check-sync';

function isSameForParsers(left: string, right: string): boolean {
  const one = selectedIn(left, []);
  const other = selectedIn(right, []);
  return one !== null && other !== null && isSameApartFromIgnored(one, other);
}

test.each([
  ['a: 1 # one', 'a: 1'],
  ['! one\na=1', 'a=1'],
  ['{"a":1 // one\n}', '{"a":1 // two\n}'],
  ['{"a":1 /* one */}', '{"a":1 /* two */}'],
  ['{"a":"\\u0062","n":1e3}', '{"n":1e3,"a":"b"}'],
  ['a: &x b\nc: *x', 'a: b\nc: b'],
  ['a: |2\n  b\n', 'a: |\n  b\n'],
  ['a: >2\n  b\n', 'a: >\n  b\n'],
  ['a: b\n  c', 'a: "b c"'],
  ['%FOO bar\n---\na: b', 'a: b'],
  ['{"a":"//"// one\n}', '{"a":"//"// two\n}'],
  ['<a/>', '<a></a>'],
])('%j and %j are equal although their words differ', (left, right) => {
  expect([isSameForParsers(left, right), isPlainlyDifferentText(left, right)]).toEqual([true, false]);
});

test('detects different URLs and encoded names without a parser', () => {
  for (const text of ['{"url":"https://a/b?c=d&e=1#f"}', 'dubbo%3A%2F%2Fa:1', 'url=jdbc://db:1'])
    expect(isPlainlyDifferent(Buffer.from(text), Buffer.from(text.replace('1', '2'))), text).toBe(true);
});

test('the parser confirms every difference that the fast check finds', async () => {
  let decided = 0;
  for (let seed = 1; seed <= 400; seed += 1) {
    const { left, right } = exampleOf(seed);
    if (!isPlainlyDifferentText(left, right)) continue;
    decided += 1;
    expect(isSameForParsers(left, right), `seed ${seed}`).toBe(false);
  }
  expect(decided).toBeGreaterThan(10);
  const noise = fc.string({
    unit: fc.constantFrom(...'x1 \n\t"\'-.,:=?~/[]{}@`$+#!&*%|><\\2'),
    maxLength: 3,
  });
  const texts = fc.constantFrom(
    'a: b\nc: [d, "e"]\n',
    '{"a":["b",1]}',
    'a=b\nc = d\n',
    '- a\n- b: |\n  c\n',
    '<a b="c">d</a>',
  );
  await fc.assert(
    fc.property(texts, fc.nat(20), noise, (text, at, added) => {
      const other = text.slice(0, at) + added + text.slice(at);
      return !isPlainlyDifferentText(text, other) || !isSameForParsers(text, other);
    }),
    { seed: 49, numRuns: 1_000 },
  );
});
