'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useEffect, useMemo } from 'react';
import { useDisplay } from '@/components/ui/display';
import { sortFromText, sortRows, sortToText, type Sort, type SortKey } from '@/components/ui/sort';
import type { StatView } from '@/lib/api/common';
import type { SizesView, SubtreeSize } from '@/lib/api/sizes';
import { joinPath } from '@/lib/protocol/path';
import { useRowStats } from '@/lib/queries/live';
import type { ChildColumn } from './columns';
import type { InstanceLayout } from './instance-columns';

/** Sorting by a Stat field reads the Stats of all children, so it is limited to this many. */
export const sortedMax = 2_000;

/** A column is sorted by the children's Stats, or by their measured subtrees. */
type Order =
  | { readonly byStat: (stat: StatView) => SortKey; readonly bySize?: never }
  | { readonly bySize: keyof SubtreeSize; readonly byStat?: never };

const orders: Readonly<Record<string, Order>> = {
  znodes: { bySize: 'znodes' },
  bytes: { bySize: 'bytes' },
  added: { bySize: 'newZnodes' },
  size: { byStat: ({ dataLength }) => dataLength },
  children: { byStat: ({ numChildren }) => numChildren },
  version: { byStat: ({ version }) => version },
  modified: { byStat: ({ mtime }) => mtime },
} satisfies Record<ChildColumn, Order>;

const statColumns = Object.keys(orders).filter((column) => orders[column]!.byStat !== undefined);
export const sizeColumns = Object.keys(orders).filter((column) => orders[column]!.bySize !== undefined);

/** Keeps the order in the URL. It is ignored while it cannot be applied to this znode's children. */
export function useChildSort(
  count: number,
  hasSizes: boolean,
  instances: InstanceLayout | undefined,
): readonly [Sort | null, (sort: Sort | null) => void] {
  const [text, setText] = useQueryState('sort', parseAsString);
  const sort = useMemo(() => sortFromText(text), [text]);
  const columns =
    instances === undefined
      ? ['name', ...(count > sortedMax ? [] : statColumns), ...(hasSizes ? sizeColumns : [])]
      : count > sortedMax && !instances.isInNames
        ? []
        : ['address', ...instances.columns.map(({ field }) => field)];
  return [
    sort !== null && columns.includes(sort.column) ? sort : null,
    (next) => void setText(sortToText(next)),
  ];
}

/** Returns the children in the selected order. They stay sorted by name until all required Stats are loaded. */
export function useChildOrder(
  path: string,
  names: readonly string[],
  sort: Sort | null,
  sizes: SizesView['children'] | null,
): readonly string[] {
  const { rows, revision } = useRowStats();
  // The store's identity never changes. This wrapper changes with each revision.
  const stats = useMemo(() => ({ rows, revision }), [rows, revision]);
  const { locale } = useDisplay();
  const keyOf = sort === null || names.length > sortedMax ? undefined : orders[sort.column]?.byStat;
  useEffect(() => {
    if (keyOf !== undefined) void stats.rows.load(names.map((name) => joinPath(path, name)));
  }, [stats, keyOf, names, path]);
  return useMemo(() => {
    if (sort?.column === 'name' && sort.descending) return [...names].reverse();
    const sizeKey = sort === null ? undefined : orders[sort.column]?.bySize;
    if (sort !== null && sizeKey !== undefined)
      return sortRows(names, (name) => sizes?.[name]?.[sizeKey] ?? null, sort.descending, locale);
    const statOf = (name: string) => stats.rows.get(joinPath(path, name));
    if (sort === null || keyOf === undefined || names.some((name) => statOf(name) === undefined))
      return names;
    const key = (name: string): SortKey => {
      const stat = statOf(name)?.stat ?? null;
      return stat === null ? null : keyOf(stat);
    };
    return sortRows(names, key, sort.descending, locale);
  }, [stats, keyOf, names, path, sort, sizes, locale]);
}
