import type { DifferencePreview, FieldDifferenceRow } from '@/lib/api/comparisons';
import { valueText } from './value-text';

/** Shortens a difference to one line, for a list. Pure. */

const shownChars = 60;
/** How much equal text is shown before the first difference. */
const contextChars = 12;

function excerpt(chars: readonly string[], from: number): string {
  const line = chars
    .slice(from, from + shownChars)
    .join('')
    .replace(/\r?\n/g, '↵');
  return `${from > 0 ? '…' : ''}${line}${chars.length > from + shownChars ? '…' : ''}`;
}

function charsOf(data: Uint8Array | null): string[] | null {
  const value = valueText(data ?? new Uint8Array());
  return value && [...value.mark, ...value.text];
}

/** Shows two values from their first difference. A side without the znode is undefined. Null for binary values. */
export function previewOfValues(
  left: Uint8Array | null | undefined,
  right: Uint8Array | null | undefined,
): DifferencePreview | null {
  const [one, other] = [left, right].map((data) => (data === undefined ? undefined : charsOf(data)));
  if (one === null || other === null || !(one?.length || other?.length)) return null;
  let same = 0;
  while (one !== undefined && other !== undefined && same < one.length && one[same] === other[same])
    same += 1;
  const from = same > 2 * contextChars ? same - contextChars : 0;
  return {
    field: null,
    left: one ? excerpt(one, from) : null,
    right: other ? excerpt(other, from) : null,
    more: 0,
  };
}

/** Shows the first field that differs. */
export function previewOfFields([first, ...rest]: readonly FieldDifferenceRow[]): DifferencePreview | null {
  return first === undefined
    ? null
    : { field: first.place, left: first.left, right: first.right, more: rest.length };
}
