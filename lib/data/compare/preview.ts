import type { DifferencePreview, FieldDifferenceRow } from '@/lib/api/comparisons';
import { firstChange } from '@/lib/base/text-changes';
import { valueText } from './value-text';

/** Shortens a difference to one line, for a list. Pure. */

function textOf(data: Uint8Array | null): string | null {
  const value = valueText(data ?? new Uint8Array());
  return value && value.mark + value.text;
}

/** Shows the first difference of two values. A side without the znode is undefined. Null for binary values. */
export function previewOfValues(
  left: Uint8Array | null | undefined,
  right: Uint8Array | null | undefined,
): DifferencePreview | null {
  const [one, other] = [left, right].map((data) => (data === undefined ? undefined : textOf(data)));
  if (one === null || other === null || !(one?.length || other?.length)) return null;
  const { before, after, ...marks } = firstChange(one, other);
  return {
    field: null,
    left: one === '' ? '' : (before ?? null),
    right: other === '' ? '' : (after ?? null),
    more: 0,
    ...marks,
  };
}

/** Shows the first field that differs. */
export function previewOfFields([first, ...rest]: readonly FieldDifferenceRow[]): DifferencePreview | null {
  return first === undefined
    ? null
    : { field: first.place, left: first.left, right: first.right, more: rest.length };
}
