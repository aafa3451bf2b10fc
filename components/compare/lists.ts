import type { ComparisonList } from '@/lib/api/comparisons';

/** In display order. */
export const lists = ['different', 'left', 'right', 'unread'] as const satisfies readonly ComparisonList[];
