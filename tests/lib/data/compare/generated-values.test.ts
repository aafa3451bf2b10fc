import { expect, test } from 'vitest';
import { isSameValue } from '@/lib/data/compare/contents';
import { compareRules, type ValueRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { encodingNamed } from '@/lib/base/encodings';
import {
  fromLegacy,
  legacyEncodings,
  legacyWords,
  toLegacy,
  type LegacyEncoding,
} from '../../../support/legacy-encodings';
import { checkExample, exampleOf, type Input, type Outcome, type Subject } from './generated/check-sync';
import { formats } from './generated/writers';

/**
 * Comparison and sync of generated values. `SYNC_SEEDS=1..100000` runs other seeds.
 *
 * Independent parsers must agree with the results.
 */

const [first = 1, last = first] = (process.env.SYNC_SEEDS ?? '1..1000').split('..').map(Number);

const argumentsOf = ({ left, right, ignore, substitute }: Input): [Buffer, Buffer, ValueRules] => [
  Buffer.from(left),
  Buffer.from(right),
  compareRules(ignore, substitute).forValue('/app'),
];
const product: Subject = {
  isSame: (input) => isSameValue(...argumentsOf(input)),
  sync: (input) => syncedValue(...argumentsOf(input)),
};

test(
  `seeds ${first} to ${last}: equal values mean the same, and a sync changes only what it shows`,
  { timeout: 3_600_000 },
  () => {
    const outcomes = new Map<string, number>();
    for (let seed = first; seed <= last; seed += 1) {
      const example = exampleOf(seed);
      try {
        const key = `${example.format} ${checkExample(example, product)}`;
        outcomes.set(key, (outcomes.get(key) ?? 0) + 1);
      } catch (cause) {
        const { left, right, ignore, substitute } = example;
        const rules = [...ignore, ...substitute].join('  ');
        throw new Error(`SYNC_SEEDS=${seed} fails with ${rules}\nleft:\n${left}\nright:\n${right}`, {
          cause,
        });
      }
    }
    // Rejecting every sync would also satisfy all invariants, so check how often each outcome occurs. A small range of
    // seeds is too few for that.
    for (const format of last - first < 900 ? [] : formats) {
      const count = (outcome: Outcome): number => outcomes.get(`${format} ${outcome}`) ?? 0;
      expect(count('equal'), format).toBeGreaterThan((last - first) / 100);
      expect(count('synced'), format).toBeGreaterThan(count('refused'));
    }
  },
);

/** The product gets the values in that encoding, and an independent decoder reads what it writes. */
function productIn(encoding: LegacyEncoding): Subject {
  const encoded = (input: Input): [Buffer, Buffer, ValueRules] => [
    toLegacy(input.left, encoding),
    toLegacy(input.right, encoding),
    {
      ...argumentsOf(input)[2],
      encodings: { left: encodingNamed(encoding)!, right: encodingNamed(encoding)! },
    },
  ];
  return {
    isSame: (input) => isSameValue(...encoded(input)),
    sync: (input) => {
      const value = syncedValue(...encoded(input));
      return typeof value === 'string'
        ? value
        : { ...value, data: Buffer.from(fromLegacy(value.data!, encoding)) };
    },
  };
}

test.each(legacyEncodings)(
  'values in %s are compared and synced as in UTF-8',
  { timeout: 3_600_000 },
  (encoding) => {
    const subject = productIn(encoding);
    const words = legacyWords[encoding];
    const translated = (text: string): string =>
      text.replace(/数据库|runbook|orders team|words|queue/g, words);
    let count = 0;
    for (let seed = first; seed <= first + (last - first) / 4; seed += 1) {
      const original = exampleOf(seed);
      const example = { ...original, left: translated(original.left), right: translated(original.right) };
      if (`${example.left}${example.right}`.includes('\ufeff')) continue;
      const context = `SYNC_SEEDS=${seed}`;
      expect(subject.isSame(example), context).toBe(product.isSame(example));
      expect(subject.sync(example), context).toEqual(product.sync(example));
      if (checkExample(example, subject) === 'synced' && example.left.includes(words)) count += 1;
    }
    expect(count).toBeGreaterThanOrEqual(Math.floor((last - first) / 100));
  },
);

const inBoth = (input: Input, change: (text: string) => string): Input => ({
  ...input,
  left: change(input.left),
  right: change(input.right),
});
/** Simulates a comparison that ignores whatever `change` removes. */
const overlooking = (change: (text: string) => string): Subject => ({
  // To save time, values that the bug does not touch are not parsed, and nothing is synced.
  isSame: (input) =>
    [input.left, input.right].some((text) => change(text) !== text) && product.isSame(inBoth(input, change)),
  sync: () => 'unparsed',
});
const syncing = (change: (input: Input) => Input): Subject => ({
  ...product,
  sync: (input) => product.sync(change(input)),
});
const withoutIgnoreRulesIf = (pattern: RegExp): Subject =>
  syncing((input) => (pattern.test(input.right) ? { ...input, ignore: [] } : input));
const firstDocument = (text: string): string => text.split(/\n---/)[0]!;
const forAllValues = (input: Input): Input => ({
  ...input,
  substitute: input.substitute.map((rule) => rule.replace(/^.*: /, '')),
});

function withSortedElements(text: string): string {
  const element = /<(\w+)>[^<]*<\/\1>/g;
  const sorted = (text.match(element) ?? []).sort();
  return text.replace(element, () => sorted.shift()!);
}

const bugs: readonly (readonly [name: string, subject: Subject, promise: string])[] = [
  ['later YAML documents are not compared', overlooking(firstDocument), 'mean the same'],
  ['a trailing comma does not count', overlooking((text) => text.replace(/,}$/, '}')), 'mean the same'],
  ['leading zeros do not count', overlooking((text) => text.replaceAll(': 0755', ': 755')), 'mean the same'],
  ['YAML tags do not count', overlooking((text) => text.replaceAll('!REMOTE', '!LOCAL')), 'mean the same'],
  ['the order of XML elements does not count', overlooking(withSortedElements), 'mean the same'],
  [
    'a sync drops later YAML documents',
    syncing((input) => inBoth(input, firstDocument)),
    'comparison is empty',
  ],
  ['dotted YAML keys are overwritten', withoutIgnoreRulesIf(/^db\.host:/m), 'ignored fields'],
  ['properties with a list are overwritten', withoutIgnoreRulesIf(/\[0\]=/), 'ignored fields'],
  ['JSON with comments is overwritten', withoutIgnoreRulesIf(/^\/\//), 'ignored fields'],
  ['values that cannot be parsed are overwritten', withoutIgnoreRulesIf(/@project/), 'ignored fields'],
  [
    'a rule for one field applies everywhere',
    {
      isSame: (input) => product.isSame(forAllValues(input)),
      sync: (input) => product.sync(forAllValues(input)),
    },
    'other fields',
  ],
  [
    'the plan hides a substitution',
    {
      ...product,
      sync: (input) => {
        const value = product.sync(input);
        return typeof value === 'string' ? value : { ...value, substitutions: value.substitutions.slice(1) };
      },
    },
    'every substitution',
  ],
];

test.each(bugs)('finds the planted bug: %s', (_, subject, promise) => {
  expect(() => {
    for (let seed = 1; seed <= 2_000; seed += 1) checkExample(exampleOf(seed), subject);
  }).toThrow(promise);
});
