import type { Substitution } from '@/lib/api/comparisons';
import { formatOf } from '@/lib/data/formats/detect';
import type { Misread } from '@/lib/data/formats/write/misread';
import { losesOldParsers } from '@/lib/data/formats/yaml-scalars';
import { applyEdits, type Edit } from '@/lib/data/formats/edits';
import { isMentioned } from './field-pattern';
import { editsKeepingIgnored, selectedIn, type SelectedText } from './keep-ignored';
import type { FieldRule, ValueRules } from './rules';
import { structureOf } from '@/lib/data/formats/structure';
import { substituted, type Substituted } from './substitute';
import { valueText } from './value-text';

/** The value that a sync writes: the left value after substitutions, with the ignored fields of the right value. Pure. */

export interface SyncedValue {
  readonly data: Buffer | null;
  readonly substitutions: readonly Substitution[];
  /** The right side has no value yet, so ignored fields come from the left side. */
  readonly copiesIgnored: boolean;
  readonly misread?: Misread;
}

/** Ignored fields cannot be kept; a value cannot be parsed to find them; a substitution cannot be made exactly. */
export type SyncRefusal = 'onPurpose' | 'unparsed' | 'substitution';

/** A plan lists each substitution of a value, up to this number. */
const substitutionsMax = 10_000;

/** Whether a value that has no structure could contain an ignored field. */
function mayHide(data: Buffer | null, rules: readonly FieldRule[]): boolean {
  if (data === null || data.byteLength === 0) return false;
  const text = valueText(data)?.text;
  return rules.some((rule) => text === undefined || rule.isForOneZnode || isMentioned(rule, text));
}

const hasIgnored = (value: SelectedText | null): boolean => value !== null && value.above.size > 0;

/** Drops the substitutions that the edits overwrite, and moves the others. */
function afterEdits(
  substitutions: readonly Substitution[],
  edits: readonly Edit[],
  offset: number,
): Substitution[] {
  let [next, shift] = [0, offset];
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

/** `right` is null if the right side has no such znode, or null data. */
export function syncedValue(
  left: Buffer | null,
  right: Buffer | null,
  rules: ValueRules,
): SyncedValue | SyncRefusal {
  const { ignored } = rules;
  const source = valueText(left);
  const replaced = source === null ? undefined : substitutedSafely(source.text, rules);
  if (replaced === null) return 'substitution';
  const read = (text: string | undefined): SelectedText | null =>
    text === undefined || ignored.length === 0 ? null : selectedIn(text, ignored);
  const own = read(replaced?.text);
  const written = (edits: readonly Edit[], copiesIgnored = false): SyncedValue => {
    if (source === null || replaced === undefined) return { data: left, substitutions: [], copiesIgnored };
    const substitutions = afterEdits(replaced.substitutions, edits, source.mark.length);
    return {
      data: Buffer.from(source.mark + applyEdits(replaced.text, edits)),
      substitutions,
      copiesIgnored,
      ...(replaced.misread !== null && substitutions.length > 0 && { misread: replaced.misread }),
    };
  };
  const isLeftUnclear = own === null && mayHide(left, ignored);
  if (right === null || right.byteLength === 0) return written([], isLeftUnclear || hasIgnored(own));
  const other = read(valueText(right)?.text);
  if (isLeftUnclear || (other === null && mayHide(right, ignored))) return 'unparsed';
  if (!hasIgnored(own) && !hasIgnored(other)) return written([]);
  const edits = own && other && editsKeepingIgnored(own, other, ignored);
  return edits === null ? 'onPurpose' : written(edits);
}
