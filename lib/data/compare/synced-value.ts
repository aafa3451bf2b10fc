import type { Substitution } from '@/lib/api/comparisons';
import { formatOf } from '@/lib/data/formats/detect';
import type { Misread } from '@/lib/data/formats/write/misread';
import { losesOldParsers } from '@/lib/data/formats/yaml-scalars';
import { applyEdits, type Edit } from '@/lib/data/formats/edits';
import { isMentioned } from './field-pattern';
import { hidesWords } from './hidden-words';
import { editsKeepingIgnored, selectedIn, type SelectedText } from './keep-ignored';
import { hasRules, type FieldRule, type ValueRules } from './rules';
import { needsNoConversion } from './side-encodings';
import type { Encoding } from '@/lib/base/encodings';
import { encodeAs, lackOf, type Lack } from '@/lib/data/values/encode-text';
import { structureOf } from '@/lib/data/formats/structure';
import { unpackedBytesMax } from '@/lib/data/values/decoded-value';
import { encodingInside } from '@/lib/data/values/read';
import { isPlainlyUndecoded, isTextBeyondAscii } from '@/lib/data/values/undecoded';
import { mayBePacked, unpackSync } from '@/lib/data/values/unpack';
import { textIn } from '@/lib/base/decode-text';
import { substituted, type Substituted } from './substitute';
import { valueText } from './value-text';

/** The value that a sync writes: the left value after substitutions, with the ignored fields of the right value. Pure. */

export interface SyncedValue {
  readonly data: Buffer | null;
  readonly substitutions: readonly Substitution[];
  readonly misread?: Misread;
}

/**
 * Ignored fields cannot be kept; they would come along into a new value; a value cannot be parsed to find them; a
 * substitution cannot be made exactly; its text is in a value that is not plain text; the encoding lacks a character; one
 * value is text and the other may be text in another encoding; packed text would have to be converted.
 */
export type SyncRefusal =
  | 'onPurpose'
  | 'ignoredFields'
  | 'unparsed'
  | 'substitution'
  | 'undecodable'
  | 'encoding'
  | 'otherEncoding'
  | 'packedText';

/** Gets the details of the refusal `encoding`. */
type NoteLack = (lack: Lack | undefined) => void;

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

/** Whether the bytes hold text that would be misread without conversion. What cannot be unpacked here may. */
function isPackedText(data: Buffer, { encodings }: ValueRules): boolean {
  if (!mayBePacked(data)) return false;
  const unpacked = unpackSync(data, unpackedBytesMax);
  if (unpacked === null) return true;
  const { inner, layers } = unpacked;
  const left = encodingInside(layers, encodings.left);
  const right = encodingInside(layers, encodings.right);
  return layers.length > 0 && textIn(inner, left) !== null && !needsNoConversion(inner, { left, right });
}

/** A value that is not valid in the target's encoding shows that its application may use another. */
const mixesEncodings = (one: Buffer, other: Buffer, encoding: Encoding): boolean =>
  isTextBeyondAscii(one, encoding) && isPlainlyUndecoded(other, encoding);

/** `right` is null if the right side has no such znode, or null data. Text gets the encoding of the right side. */
export function syncedValue(
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
  noteLack?: NoteLack,
): SyncedValue | SyncRefusal {
  const isConverted = left !== null && !needsNoConversion(left, rules.encodings);
  if (isConverted && isPackedText(left, rules)) return 'packedText';
  const value =
    isConverted || hasRules(rules)
      ? rewritten(left, right, rules, noteLack)
      : { data: left, substitutions: [] };
  if (typeof value === 'string' || !value.data || !right || rules.isRestore) return value;
  const { right: encoding } = rules.encodings;
  const isMixed = mixesEncodings(value.data, right, encoding) || mixesEncodings(right, value.data, encoding);
  return isMixed ? 'otherEncoding' : value;
}

function rewritten(
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
  noteLack?: NoteLack,
): SyncedValue | SyncRefusal {
  const { ignored, encodings } = rules;
  const source = valueText(left, encodings.left);
  const target = valueText(right, encodings.right);
  const replaced = source === null ? undefined : substitutedSafely(source.text, rules);
  if (replaced === null) return 'substitution';
  // A rule may replace Base64 as it is stored.
  const isReplacedAscii = source?.isAscii === true && replaced?.text !== source.text;
  if (left !== null && !isReplacedAscii && hidesWords(left, source, rules)) return 'undecodable';
  const read = (text: string | undefined): SelectedText | null =>
    text === undefined || ignored.length === 0 ? null : selectedIn(text, ignored);
  const own = read(replaced?.text);
  const written = (edits: readonly Edit[]): SyncedValue | SyncRefusal => {
    if (source === null || replaced === undefined) return { data: left, substitutions: [] };
    const isSameEncoding = encodings.left === encodings.right;
    // Whether a program expects a byte order mark goes with its encoding.
    const mark = (isSameEncoding ? source : target)?.mark ?? '';
    const substitutions = afterEdits(replaced.substitutions, edits, mark.length);
    const text = mark + applyEdits(replaced.text, edits);
    const bytes = isSameEncoding && text === mark + source.text ? left : encodeAs(text, encodings.right);
    if (bytes === null) {
      noteLack?.(lackOf(text, encodings.right));
      return 'encoding';
    }
    const data = Buffer.from(bytes);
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
  return edits === null ? 'onPurpose' : written(edits);
}
