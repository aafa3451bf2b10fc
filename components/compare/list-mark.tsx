import { cx } from '@/components/ui/cx';
import type { ComparisonList } from '@/lib/api/comparisons';

/** As in a diff from the left side to the right side. */
const marks: Readonly<Record<ComparisonList, { readonly sign: string; readonly color: string }>> = {
  different: { sign: '~', color: 'bg-warn-soft text-warn-text' },
  left: { sign: '−', color: 'bg-danger-soft text-danger-text' },
  right: { sign: '+', color: 'bg-good-soft text-good-text' },
  unread: { sign: '?', color: 'bg-sunken text-ink-2' },
};

export function ListMark({ list }: { readonly list: ComparisonList }) {
  const { sign, color } = marks[list];
  return (
    <span
      aria-hidden
      className={cx('size-4 shrink-0 rounded-[4px] text-center text-md leading-4 font-semibold', color)}
    >
      {sign}
    </span>
  );
}
