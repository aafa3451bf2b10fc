import { expect } from 'vitest';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { compareRules } from '@/lib/data/compare/rules';
import { loadFormat, readDocument, type FieldDocument } from '@/lib/data/editing/fields/document';
import { formOf, setValue } from '@/lib/data/editing/fields/form';
import { rowsOf } from '@/lib/data/editing/fields/rows';
import { mergeText } from '@/lib/data/editing/merge-text';
import { Random } from '../../../../sim/random';
import type { Reader } from '../../compare/generated/readers';
import { randomText, seeds } from './texts';

/** Puts a random text in place of OLD, by each method of writing. */

const positions = [
  'a:\n  k: OLD # note\n',
  'a: {k: OLD}\n',
  'a: {j: 1,\n  k: OLD, l: 2}\n',
  "a:\n  k: 'OLD'\n",
  'a:\n  k: "OLD"\nt: "\\u4e2d"\n',
  'a:\n  k: [first, OLD, last]\n',
  'a:\n  k:\n  - OLD\n',
];
const ignoring = compareRules(['#$.a.k'], []).forValue('/');

export async function checkTypedYaml(judges: readonly Reader[]): Promise<void> {
  const format = await loadFormat('yaml');
  const typeInto = (source: string, typed: string): string => {
    const document = readDocument(format, source) as FieldDocument;
    return setValue(
      formOf(document),
      rowsOf(document).find(({ field }) => field.text === 'OLD')!,
      typed,
    ).text;
  };
  let refusals = 0;
  for (const seed of seeds) {
    const random = new Random(seed);
    const base = `${random.pick(positions)}z: 1\n`;
    const typed = randomText(random);
    const check = (result: string, before = base, mayBeNumber = false): void => {
      const context = `FIELD_SEEDS=${seed}: ${JSON.stringify([typed, result])}`;
      for (const read of judges) {
        expect(() => read(result), context).not.toThrow();
        const changed = { text: typed, type: mayBeNumber ? expect.any(String) : 'string' };
        expect(read(result), context).toEqual(
          read(before).map((leaf) => (leaf.text === 'OLD' ? { ...leaf, ...changed } : leaf)),
        );
      }
    };
    const mine = typeInto(base, typed);
    check(mine);
    const theirs = base.replace('z: 1', 'z: 2');
    check(
      mergeText({ base, mine, theirs }, () => 'theirs'),
      theirs,
    );

    const right = typeInto(base.includes('k: OLD') ? positions[0]! : base, typed);
    const kept = syncedValue(Buffer.from(base), Buffer.from(right), ignoring);
    if (typeof kept === 'string') refusals += 1;
    else check(String(kept.data));

    const substituted = syncedValue(Buffer.from(base), null, {
      encodings: { left: 'utf-8', right: 'utf-8' },
      ignored: [],
      inFields: [],
      everywhere: [{ from: 'OLD', to: typed }],
    });
    if (typeof substituted === 'string') refusals += 1;
    else check(String(substituted.data), base, true);
  }
  expect(refusals).toBeLessThan(2 + seeds.length / 10);
}
