'use client';

import { useMemo } from 'react';
import { useDisplay } from '@/components/ui/display';
import { clockOf } from '@/lib/base/format';
import { nameHas } from '@/lib/base/readable-names';
import { cellTextOf } from './instance-rows';
import { useAllInstances, useFieldWords, type Instances } from './use-instances';

export interface FilteredNames {
  readonly names: readonly string[];
  /** The children that could match by a value that has not been read. */
  readonly unread: number;
}

/**
 * Only a filter with `:` or `-` is matched against times.
 * A bare number means a port or a weight, and would match most times.
 */
const timePart = /^[\d ]+[:-][\d :-]*$/;

/** Returns the children whose row shows `needle`, which must be in lower case. An instance is always found by its fields. */
export function useChildFilter(
  path: string,
  all: readonly string[],
  needle: string,
  instances: Instances | null,
  showsNames: boolean,
): FilteredNames {
  const { zone } = useDisplay();
  const words = useFieldWords();
  useAllInstances(path, all, instances, needle !== '');
  return useMemo(() => {
    if (needle === '') return { names: all, unread: 0 };
    const clock = clockOf(zone);
    const has = (text: string): boolean => text.toLowerCase().includes(needle);
    const matches = (name: string): boolean => {
      const instance = instances?.rowOf(name).instance;
      if ((showsNames || !instance?.address) && nameHas(name, needle, clock)) return true;
      if (instance === undefined) return false;
      const { address, since } = instance;
      const hasTime = since !== null && timePart.test(needle) && has(clock(since));
      return (
        has(address) ||
        hasTime ||
        instances!.layout.columns.some(
          ({ field }) => field !== 'since' && has(cellTextOf(instance, field, words)),
        )
      );
    };
    const unread =
      instances === null ? 0 : all.filter((name) => instances.rowOf(name).other === 'loading').length;
    return { names: all.filter(matches), unread };
  }, [all, needle, instances, showsNames, zone, words]);
}
