import { expect } from 'vitest';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { Matcher } from '@/lib/data/parser-process/match';
import { PatternMatcher } from '@/lib/data/parser-process/patterns';
import { replaceInValue } from '@/lib/data/parser-process/replace';
import { ZnodeFilter } from '@/server/tree/text-filter';
import { encodingNamed, type Encoding } from '@/lib/base/encodings';
import { Random } from '../../../sim/random';
import {
  canEncode,
  fromLegacy,
  legacyEncodings,
  legacyWords,
  toLegacy,
} from '../../../support/legacy-encodings';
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

const rulesFor = (from: string, to: string, encoding: Encoding) => ({
  ignored: [],
  inFields: [],
  everywhere: [{ from, to }],
  encodings: { left: encoding, right: encoding },
});

export async function isFound(text: string, data: Buffer): Promise<boolean> {
  const wanted = { text, places: ['value'], matchCase: false } as const;
  const matcher = new Matcher(wanted);
  return (
    new ZnodeFilter({ ...wanted, inName: false, inPath: false, kept: [] }).mayMatchValue(data) &&
    matcher.simple('/a', data, 'utf-8') !== null &&
    (await matcher.decoding('/a', data, { schema: null, encoding: 'utf-8' })) !== null &&
    (
      await new PatternMatcher(wanted).matches([
        { path: '/a', data, schema: null, encoding: 'utf-8' as const },
      ])
    )[0] !== null
  );
}

/** A value in GBK or Latin-1 changes as it does in UTF-8, unless its encoding lacks a new character. */
export async function checkEncodings(write: (value: string) => string): Promise<void> {
  for (const seed of seeds) {
    const random = new Random(seed);
    const encoding = random.pick(legacyEncodings);
    const fitting = (texts: readonly string[]): string[] => texts.filter((one) => canEncode(one, encoding));
    const text = random.pick(fitting([...needles, 'Bücher', '\\']));
    const more = Array.from({ length: random.int(0, 8) }, () => random.pick(fitting(others)));
    const stored = write(random.shuffled([text, legacyWords[encoding], ...more]).join(''));
    if (!/\P{ASCII}/u.test(stored)) continue;
    const replacement = random.pick([...replacements, ...fitting(['für'])]);
    const context = `FIELD_SEEDS=${seed}: ${JSON.stringify(text)} in ${encoding}\n${stored}`;
    const changed = async (data: Buffer, declared: Encoding) =>
      [
        await replaceInValue(
          { text, replacement, syntax: 'text', matchCase: true },
          { path: '/a', data, schema: null, encoding: declared },
          1e6,
        ),
        syncedValue(data, null, rulesFor(text, replacement, declared)),
      ].map((result) =>
        typeof result === 'string' ? result : 'skipped' in result ? result.skipped : result.data!,
      );
    const results = await changed(toLegacy(stored, encoding), encodingNamed(encoding)!);
    for (const [index, inUtf8] of (await changed(Buffer.from(stored), 'utf-8')).entries()) {
      const result = results[index]!;
      const isWritable = typeof inUtf8 === 'string' || canEncode(String(inUtf8), encoding);
      expect(typeof result === 'string' ? result : fromLegacy(result, encoding), context).toBe(
        isWritable ? String(inUtf8) : 'encoding',
      );
    }
  }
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
        { path: '/a', data, schema: null, encoding: 'utf-8' as const },
        1e6,
      ),
      syncedValue(data, null, rulesFor(text, replacement, 'utf-8')),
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
