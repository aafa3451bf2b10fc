import { StoredText } from '@/lib/data/formats/stored-text';
import { unpackedBytesMax } from '@/lib/data/values/decoded-value';
import { encodingInside, guessForm, textAs } from '@/lib/data/values/read';
import { unpackSync } from '@/lib/data/values/unpack';
import { encodings, type Encoding } from '@/lib/base/encodings';
import { encodeAs } from '@/lib/data/values/encode-text';
import { isMentioned } from './field-pattern';
import type { Replacement, ValueRules } from './rules';
import { patternFor } from './substitute';
import type { ValueText } from './value-text';

/** Finds the text of a substitution rule where the rule cannot replace it. A sync must not copy such a value. Pure. */

/** Binary data contains a shorter word by chance. */
const certainBytesMin = 4;

const skipsDoubtful = ({ skipDoubtful = true }: ValueRules): boolean => skipDoubtful;

function isInAnyEncoding(data: Uint8Array, word: string): boolean {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  return encodings.some((encoding) => {
    const encoded = encodeAs(word, encoding);
    return encoded !== null && bytes.includes(Buffer.from(encoded));
  });
}

/** A rule for a field counts only if the value may have that field. */
function rulesFor(text: string, { everywhere, inFields }: ValueRules): Replacement[] {
  return [...everywhere, ...inFields.filter((rule) => rule.isForOneZnode || isMentioned(rule, text))];
}

/** Searches the bytes, and the text that the editor shows. */
function isInBinary(bytes: Uint8Array, encoding: Encoding, rules: ValueRules): boolean {
  const { path = '' } = rules;
  const shown = textAs(bytes, guessForm(bytes, path, encoding) ?? 'escaped', path) ?? '';
  const wanted = rulesFor(shown, rules).filter(
    ({ from }) => skipsDoubtful(rules) || Buffer.byteLength(from) >= certainBytesMin,
  );
  if (wanted.length === 0) return false;
  return (
    wanted.some(({ from }) => isInAnyEncoding(bytes, from)) ||
    new StoredText(shown.replace(/^\ufeff/, ''), { path }).has(patternFor(wanted))
  );
}

/** A short text in GBK can be valid UTF-8, and a value can mix encodings. Shorter words match by chance. */
function isInOtherEncoding(data: Uint8Array, { text }: ValueText, rules: ValueRules): boolean {
  return rulesFor(text, rules).some(
    ({ from }) => /\P{ASCII}.*\P{ASCII}/su.test(from) && !text.includes(from) && isInAnyEncoding(data, from),
  );
}

/** `source` is null if the value is not plain text. */
export function hidesWords(data: Uint8Array, source: ValueText | null, rules: ValueRules): boolean {
  if (rules.everywhere.length + rules.inFields.length === 0) return false;
  if (source !== null && !source.isAscii) return isInOtherEncoding(data, source, rules);
  const unpacked = unpackSync(data, unpackedBytesMax);
  // A Java object can start like a Java string.
  if (unpacked === null || (unpacked.stuck !== null && unpacked.stuck !== 'java'))
    return skipsDoubtful(rules);
  const { inner, layers } = unpacked;
  return (
    (source === null || layers.length > 0) &&
    isInBinary(inner, encodingInside(layers, rules.encodings.left), rules)
  );
}
