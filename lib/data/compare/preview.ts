import type { DifferencePreview, FieldDifferenceRow } from '@/lib/api/comparisons';
import { firstChange } from '@/lib/base/text-changes';
import type { PairEncodings } from './side-encodings';
import { valueText } from './value-text';

/** Shortens a difference to one line, for a list. Pure. */

/** Shows the first difference of two values. A side without the znode is undefined. Null for binary values. */
export function previewOfValues(
  left: Uint8Array | null | undefined,
  right: Uint8Array | null | undefined,
  encodings: PairEncodings,
): DifferencePreview | null {
  const [ours, theirs] = [left, right].map((data, at) =>
    data === undefined
      ? undefined
      : valueText(data ?? new Uint8Array(), encodings[at === 0 ? 'left' : 'right']),
  );
  if (ours === null || theirs === null) return null;
  const [one, other] = [ours, theirs].map((value) => value && value.mark + value.text);
  if (!(one?.length || other?.length)) return null;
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
