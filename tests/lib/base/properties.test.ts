import { parseLines } from 'dot-properties';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { entryOffsets, propertyPairs, writtenKey } from '@/lib/base/properties';

const textOf = (parts: readonly string[], minLength = 0) =>
  fc.array(fc.constantFrom(...parts), { minLength, maxLength: 6 }).map((all) => all.join(''));
const escapes = ['\\\\', '\\ ', '\\=', '\\:', '\\#', '\\t', '\\n', '\\q', '\\u00e9'];
const letters = ['a', 'b', '.', 'é', '日', '\u00a0', '\u3000', '\v', ...escapes];
const spaces = textOf([' ', '\t', '\f']);
const key = textOf(letters, 1);
const separator = fc.tuple(spaces, fc.constantFrom('=', ':', ' '), spaces).map((parts) => parts.join(''));
const value = textOf([...letters, 'a b', 'a ', 'a=', 'a:', '#', '!', '\\\nb', '\\\r\n \tb', '\\\n #']);
const entry = fc.tuple(spaces, key, separator, value).map((parts) => parts.join(''));
const line = fc.oneof(entry, entry, key, spaces, fc.constantFrom('# a=b', ' ! a', '# a\\'));
const file = fc
  .tuple(fc.array(line, { maxLength: 6 }), fc.constantFrom('\n', '\r\n', '\r'))
  .map(([lines, end]) => lines.join(end));
const seeded = { seed: 1, numRuns: 2000 };

test('reads generated files like an independent parser', async () => {
  await fc.assert(
    fc.property(file, (text) => {
      expect(propertyPairs(text)).toEqual(parseLines(text).filter((one) => Array.isArray(one)));
    }),
    seeded,
  );
});

test('finds the key and the value of a line as they are written', async () => {
  await fc.assert(
    fc.property(spaces, key, separator, key, (indent, name, gap, text) => {
      const written = indent + name + gap + text;
      expect(writtenKey(written)).toBe(name);
      expect(written.slice(entryOffsets(written).valueStart)).toBe(text);
    }),
    seeded,
  );
});

test('skips a line that has only a backslash, as Java does', () => {
  expect(propertyPairs('\\\n# a=1\n \\\n\nb=2')).toEqual([['b', '2']]);
});
