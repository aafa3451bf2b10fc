import type { Field } from '@/lib/data/formats/field';
import { StoredText } from '@/lib/data/formats/stored-text';
import { unpackedBytesMax } from '@/lib/data/values/decoded-value';
import { unpackSync } from '@/lib/data/values/unpack';
import { isMentioned, type FieldPattern } from './field-pattern';
import { hidesWords } from './hidden-words';
import { selectedIn } from './keep-ignored';
import type { RuleProbe } from './rule-usage';
import type { CompareRules, ListedRule } from './rules';
import { patternFor } from './substitute';
import { valueText } from './value-text';

const hasText = (field: Field, words: RegExp): boolean =>
  field.kind === 'scalar' ? field.text.search(words) >= 0 : field.children.some((one) => hasText(one, words));

/** Returns the rules of a probe that match its value, or that could match a part of it that cannot be parsed. Pure. */
export function matchingRules(
  { path, data, encoding, rules }: RuleProbe,
  { listed }: CompareRules,
): number[] {
  const value = valueText(data, encoding);
  const patterns = rules.flatMap((at) => listed[at]!.field ?? []);
  const selection = value === null || patterns.length === 0 ? null : selectedIn(value.text, patterns);
  const selected = new Map<FieldPattern, Field[]>();
  for (const [field, hits] of selection?.fields ?? [])
    for (const hit of hits) (selected.get(hit) ?? selected.set(hit, []).get(hit)!).push(field);
  const mayHaveUnparsed = (field: FieldPattern): boolean => {
    if (value === null) return true;
    if (selection !== null && selection.opaque.size > 0) return isMentioned(field, value.text);
    if (selection === null && isMentioned(field, value.text)) return true;
    return unpackSync(data, unpackedBytesMax)?.layers.length !== 0;
  };
  let stored: StoredText | undefined;
  const matches = ({ field, replacement }: ListedRule): boolean => {
    const fields = field && (selected.get(field) ?? []);
    if (replacement === null) return fields!.length > 0 || mayHaveUnparsed(field!);
    const words = patternFor([replacement]);
    if (fields?.some((one) => hasText(one, words))) return true;
    if (field !== null && !mayHaveUnparsed(field)) return false;
    if (value !== null && (stored ??= new StoredText(value.text, { path })).has(words)) return true;
    const encodings = { left: encoding, right: encoding };
    const only = {
      path,
      encodings,
      ignored: [],
      inFields: [],
      everywhere: [replacement],
      skipDoubtful: true,
    };
    return hidesWords(data, value, only);
  };
  return rules.filter((at) => matches(listed[at]!));
}
