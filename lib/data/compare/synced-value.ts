import type { Substitution } from '@/lib/api/comparisons';
import { formatOf } from '@/lib/data/formats/detect';
import type { Misread } from '@/lib/data/formats/write/misread';
import { losesOldParsers } from '@/lib/data/formats/yaml-scalars';
import { applyEdits, type Edit } from '@/lib/data/formats/edits';
import { isMentioned } from './field-pattern';
import { hidesWords } from './hidden-words';
import { editsKeepingIgnored, selectedIn, type SelectedText } from './keep-ignored';
import { hasRules, type FieldRule, type ValueRules } from './rules';
import { structureOf } from '@/lib/data/formats/structure';
import type { Encoding } from '@/lib/base/encodings';
import { encodeAs } from '@/lib/data/values/encode-text';
import { substituted, type Substituted } from './substitute';
import { differInEncoding, valueText } from './value-text';

/** The value that a sync writes: the left value after substitutions, with the ignored fields of the right value. Pure. */

export interface SyncedValue {
  readonly data: Buffer | null;
  readonly substitutions: readonly Substitution[];
  readonly misread?: Misread;
}

/**
 * Ignored fields cannot be kept; they would come along into a new value; a value cannot be parsed to find them; a
 * substitution cannot be made exactly; its text is in a value that is not plain text; the encoding lacks a new character.
 */
export type SyncRefusal =
  | 'onPurpose'
  | 'ignoredFields'
  | 'unparsed'
  | 'substitution'
  | 'undecodable'
  | 'encoding';

/** A plan lists each substitution of a value, up to this number. */
const substitutionsMax = 10_000;

/** Whether a value that has no structure could contain an ignored field. */
function mayHide(data: Buffer | null, text: string | undefined, rules: readonly FieldRule[]): boolean {
  if (data === null || data.byteLength === 0) return false;
  return rules.some((rule) => text === undefined || rule.isForOneZnode || isMentioned(rule, text));
}

const hasIgnored = (value: SelectedText | null): boolean => value !== null && value.above.size > 0;

/** Drops the substitutions that the edits overwrite, and moves the others. */
function afterEdits(
  substitutions: readonly Substitution[],
  edits: readonly Edit[],
  offset: number,
): Substitution[] {
  let next = 0;
  let shift = offset;
  return substitutions.flatMap((one) => {
    for (; next < edits.length && edits[next]!.span[1] <= one.at; next += 1) {
      const { span, text } = edits[next]!;
      shift += text.length - (span[1] - span[0]);
    }
    const isOverwritten = next < edits.length && edits[next]!.span[0] < one.at + one.to.length;
    return isOverwritten ? [] : [{ ...one, at: one.at + shift }];
  });
}

/** Null if a substitution cannot be made exactly, or breaks the syntax of the value. */
function substitutedSafely(text: string, rules: ValueRules): Substituted | null {
  const result = substituted(text, rules);
  if (result === null || result.substitutions.length > substitutionsMax) return null;
  if (result.text === text) return result;
  const detected = formatOf(text, rules.path);
  const format = detected === 'keyValue' ? (rules.keyValueFormat ?? detected) : detected;
  const dialect = structureOf(text, format)?.dialect;
  if (dialect?.startsWith('YAML') === true && losesOldParsers(result.text, text)) return null;
  return dialect === undefined || dialect === structureOf(result.text, format)?.dialect ? result : null;
}

/** The next comparison, and the review, must read the bytes as the same text. */
function encoded(text: string, encoding: Encoding): Buffer | SyncRefusal {
  if (encoding === 'utf-8') return Buffer.from(text);
  const bytes = encodeAs(text, encoding);
  if (bytes === null) return 'encoding';
  return valueText(bytes)?.text === text ? Buffer.from(bytes) : 'substitution';
}

/** An ignored field keeps its bytes, so only its ASCII can move into a value with another encoding. */
const copiesNonAscii = (edits: readonly Edit[], source: string): boolean =>
  edits.some(({ span, text }) => /\P{ASCII}/u.test(text) && text !== source.slice(...span));

/**
 * `right` is null if the right side has no such znode, or null data. The result has the encoding of the left value, or
 * that of the right value if the left one is ASCII.
 */
export function syncedValue(
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
): SyncedValue | SyncRefusal {
  if (!hasRules(rules)) return { data: left, substitutions: [] };
  const { ignored } = rules;
  const source = valueText(left);
  const target = valueText(right);
  const replaced = source === null ? undefined : substitutedSafely(source.text, rules);
  if (replaced === null) return 'substitution';
  // A rule may replace Base64 as it is stored.
  const isReplacedAscii = source?.encoding === null && replaced?.text !== source.text;
  if (left !== null && !isReplacedAscii && hidesWords(left, source, rules)) return 'undecodable';
  const read = (text: string | undefined): SelectedText | null =>
    text === undefined || ignored.length === 0 ? null : selectedIn(text, ignored);
  const own = read(replaced?.text);
  const written = (edits: readonly Edit[]): SyncedValue | SyncRefusal => {
    if (source === null || replaced === undefined) return { data: left, substitutions: [] };
    const substitutions = afterEdits(replaced.substitutions, edits, source.mark.length);
    const text = source.mark + applyEdits(replaced.text, edits);
    const data = encoded(text, source.encoding ?? target?.encoding ?? 'utf-8');
    if (typeof data === 'string') return substitutions.length === 0 ? 'onPurpose' : data;
    return {
      data,
      substitutions,
      ...(replaced.misread !== null && substitutions.length > 0 && { misread: replaced.misread }),
    };
  };
  const isLeftUnclear = own === null && mayHide(left, source?.text, ignored);
  if (right === null || right.byteLength === 0)
    return isLeftUnclear ? 'unparsed' : hasIgnored(own) ? 'ignoredFields' : written([]);
  const other = read(target?.text);
  if (isLeftUnclear || (other === null && mayHide(right, target?.text, ignored))) return 'unparsed';
  if (!hasIgnored(own) && !hasIgnored(other)) return written([]);
  const edits = own && other && editsKeepingIgnored(own, other, ignored);
  if (edits === null) return 'onPurpose';
  return differInEncoding(source!, target!) && copiesNonAscii(edits, own!.text)
    ? 'onPurpose'
    : written(edits);
}
