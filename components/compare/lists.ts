import type { ComparisonList } from '@/lib/api/comparisons';

/** In display order. */
export const lists = ['different', 'left', 'right', 'unread'] as const satisfies readonly ComparisonList[];

/** As in a diff from the left side to the right side. */
export const listMarks: Readonly<Record<ComparisonList, { readonly sign: string; readonly color: string }>> =
  {
    different: { sign: '~', color: 'text-warn-text' },
    left: { sign: '−', color: 'text-danger-text' },
    right: { sign: '+', color: 'text-good-text' },
    unread: { sign: '?', color: 'text-ink-3' },
  };
