'use client';

import {
  createSerializer,
  parseAsNumberLiteral,
  parseAsString,
  parseAsStringLiteral,
  useQueryStates,
} from 'nuqs';
import { sortFromText, sortToText, type Sort } from '@/components/ui/sort';
import { pagePaths } from '@/lib/queries/paths';

export const measures = ['znodes', 'bytes', 'ephemerals'] as const;
export const idleChoices = [30, 90, 180, 365] as const;
export const writeRanges = ['hour', 'day'] as const;

const parsers = {
  path: parseAsString.withDefault('/'),
  by: parseAsStringLiteral(measures).withDefault('znodes'),
  sort: parseAsString,
  idle: parseAsNumberLiteral(idleChoices).withDefault(90),
  range: parseAsStringLiteral(writeRanges).withDefault('hour'),
};
const serialize = createSerializer(parsers);

/** The page's state in the URL: the subtree, the measure, the table's order and the spans of two lists. */
export function useUsageUrlState(cluster: string) {
  const [query, set] = useQueryStates(parsers);
  const sort = sortFromText(query.sort) ?? { column: query.by, descending: true };
  return {
    ...query,
    sort,
    set,
    hrefOf: (path: string) => serialize(pagePaths.usage(cluster), { ...query, path }),
    open: (path: string) => void set({ path }, { history: 'push' }),
    /** The table is always sorted, and a figure is sorted largest first. */
    setSort(next: Sort | null) {
      const column = next?.column ?? sort.column;
      const descending = column === sort.column ? !sort.descending : column !== 'name';
      void set({ sort: sortToText({ column, descending }) });
    },
  };
}
export type UsageUrlState = ReturnType<typeof useUsageUrlState>;
