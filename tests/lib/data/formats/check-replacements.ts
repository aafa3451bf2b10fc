import { expect } from 'vitest';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { Matcher } from '@/lib/data/parser-process/match';
import { PatternMatcher } from '@/lib/data/parser-process/patterns';
import { replaceInValue } from '@/lib/data/parser-process/replace';
import { ZnodeFilter } from '@/server/tree/text-filter';
import { Random } from '../../../sim/random';
import type { Reader } from '../compare/generated/readers';
import { seeds } from '../editing/generated/texts';

/** Whatever a parser reads in a value, each stage of a search finds. A replacement changes it as it would change the decoded text. */

const needles = [
  '订单',
  'old-db:3306',
  'http://old/a?b=c',
  "it's old",
  'an old host',
  'say "old"',
  'C:\\old',
  'é😀x',
];
const others = [' ', ' ', 'some words', '5355', '\\', '#', '=', '\t', '\n', '"', "'", ', ', '<', '库'];
const replacements = ['new', 'new-db:3307', '发货', 'a new/😀'];

export async function isFound(text: string, data: Buffer): Promise<boolean> {
  const wanted = { text, places: ['value'], matchCase: false } as const;
  const matcher = new Matcher(wanted);
  return (
    new ZnodeFilter({ ...wanted, inName: false, inPath: false, kept: [] }).mayMatchValue(data) &&
    matcher.simple('/a', data) !== null &&
    (await matcher.decoding('/a', data, null)) !== null &&
    (await new PatternMatcher(wanted).matches([{ path: '/a', data, schema: null }]))[0] !== null
  );
}

export async function checkReplacements(
  write: (value: string) => string,
  judges: readonly Reader[],
): Promise<void> {
  for (const seed of seeds) {
    const random = new Random(seed);
    const text = random.pick(needles);
    const more = Array.from({ length: random.int(0, 12) }, () => random.pick([text, ...others]));
    const value = random.shuffled([text, ...more]).join('');
    const stored = write(value);
    const data = Buffer.from(stored);
    const context = `FIELD_SEEDS=${seed}: ${JSON.stringify(text)} in\n${stored}`;
    const from = random.int(0, [...value].length - 1);
    const part = [...value].slice(from, from + random.int(1, 12)).join('');
    for (const wanted of [text, ...part.split('\n').filter(Boolean)])
      expect(await isFound(wanted, data), `${JSON.stringify(wanted)} ${context}`).toBe(true);

    const isEscaped = text === '订单' && !stored.includes(text);
    const replacement = random.pick(isEscaped ? [...replacements, ' a', '', 'a"b\\n'] : replacements);
    const results = [
      await replaceInValue(
        { text, replacement, syntax: 'text', matchCase: true },
        { path: '/a', data, schema: null },
        1e6,
      ),
      syncedValue(data, null, { ignored: [], inFields: [], everywhere: [{ from: text, to: replacement }] }),
    ];
    // A rule does not match a part of a number.
    for (const result of value.includes('33065') ? results.slice(0, 1) : results) {
      expect(result, context).toHaveProperty('data');
      const written = String((result as { data: Buffer }).data);
      for (const read of judges)
        expect(read(written).at(-1)!.text, `${context}\n${written}`).toBe(
          value.replaceAll(text, replacement),
        );
      if (isEscaped && !/\P{ASCII}/u.test(stored)) expect(written).not.toMatch(/\P{ASCII}/u);
    }
  }
}
