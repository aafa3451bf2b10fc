import { cx } from '@/components/ui/cx';
import type { ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import { directionOf, sidesOf } from './direction';

const marks = {
  different: { sign: '~', color: 'bg-warn-soft text-warn-text' },
  removed: { sign: '−', color: 'bg-danger-soft text-danger-text' },
  added: { sign: '+', color: 'bg-good-soft text-good-text' },
  unread: { sign: '?', color: 'bg-sunken text-ink-2' },
} as const;

/** The sign of a list, as in a diff from the old side to the new side. */
export function ListMark({ list, view }: { readonly list: ComparisonList; readonly view: ComparisonView }) {
  const { before } = directionOf(sidesOf(view));
  const { sign, color } =
    marks[list === 'different' || list === 'unread' ? list : list === before ? 'removed' : 'added'];
  return (
    <span
      aria-hidden
      className={cx('size-4 shrink-0 rounded-[4px] text-center text-md leading-4 font-semibold', color)}
    >
      {sign}
    </span>
  );
}
