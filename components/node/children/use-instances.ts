'use client';

import { useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { Sort } from '@/components/ui/sort';
import type { DubboService } from '@/lib/api/dubbo-service';
import { defaultWeight } from '@/lib/lenses/dubbo/instance';
import { joinPath } from '@/lib/protocol/path';
import { firstRows } from '@/lib/queries/children';
import { useRowStats } from '@/lib/queries/live';
import { layoutOf, type InstanceLayout } from './instance-columns';
import {
  isInNames,
  kindOf,
  rowOfDetail,
  rowOfName,
  sampledNames,
  sortKeyOf,
  type FieldWords,
  type InstanceKind,
  type InstanceRow,
} from './instance-rows';
import { rowPath } from './row-path';
import { sortedMax } from './use-child-order';

export interface Instances {
  readonly kind: InstanceKind;
  readonly layout: InstanceLayout;
  readonly rowOf: (name: string) => InstanceRow;
}

export function useFieldWords(): FieldWords {
  const t = useTranslations('node.children.instances');
  return useMemo(
    () => ({
      disabled: t('disabled'),
      noRevision: t('noRevision'),
      notStored: t('notStored'),
      byInterface: t('levels.interface'),
      byApplication: t('levels.application'),
      defaultWeight: t('defaultWeight', { weight: defaultWeight }),
    }),
    [t],
  );
}

/** Decodes each name once, although a list of thousands is read again after every change. */
function nameDecoder(parent: string, others: DubboService['instances']): (name: string) => InstanceRow {
  const rows = new Map<string, InstanceRow>(others.map(({ path, instance }) => [path, { instance }]));
  return (name) => rows.get(name) ?? rows.set(name, rowOfName(parent, name)).get(name)!;
}

/** Returns null unless the children are instances. `names` includes the paths of the `others`. */
export function useInstances(
  path: string,
  names: readonly string[],
  others: DubboService['instances'],
): Instances | null {
  const t = useTranslations('node.children.instances.columns');
  const words = useFieldWords();
  const { rows, revision } = useRowStats();
  const [first] = useState(() => names.slice(0, firstRows).map((name) => rowPath(path, name)));
  // The kind of list is detected from the first rows' details, which are missing if the list was cached without them.
  useEffect(() => void rows.load(first, 'details'), [rows, first]);
  const byName = useMemo(() => nameDecoder(path, others), [path, others]);
  const named = useMemo(() => kindOf(names.slice(0, sampledNames).map(byName)), [names, byName]);
  // The store's identity never changes. This wrapper changes with each revision.
  const store = useMemo(() => ({ rows, revision }), [rows, revision]);
  const byValue = useCallback(
    (name: string) => rowOfDetail(store.rows.details.get(joinPath(path, name))),
    [store, path],
  );
  const kind = useMemo(
    () => named ?? kindOf(names.slice(0, sampledNames).map(byValue)),
    [named, names, byValue],
  );
  const rowOf = named === null ? byValue : byName;
  return useMemo(() => {
    if (kind === null) return null;
    const instances = names.flatMap((name) => rowOf(name).instance ?? []);
    return { kind, rowOf, layout: layoutOf(kind, instances, words, t) };
  }, [kind, names, rowOf, words, t]);
}

/** Reads all instances while `isNeeded`, unless there are too many. */
export function useAllInstances(
  path: string,
  names: readonly string[],
  instances: Instances | null,
  isNeeded: boolean,
): void {
  const { rows, revision } = useRowStats();
  const reads = isNeeded && instances !== null && !isInNames(instances.kind) && names.length <= sortedMax;
  useEffect(() => {
    if (reads)
      void rows.load(
        names.map((name) => joinPath(path, name)),
        'current',
      );
  }, [reads, rows, revision, names, path]);
}

/**
 * By default, instances are sorted by address, but only if all addresses are known without further reads.
 * Brokers stay in the order of their ids.
 */
export function useInstanceOrder(
  path: string,
  names: readonly string[],
  chosen: Sort | null,
  instances: Instances | null,
): readonly string[] {
  const { locale } = useDisplay();
  useAllInstances(path, names, instances, chosen !== null);
  return useMemo(() => {
    if (instances === null) return names;
    const { kind, rowOf } = instances;
    const byAddress = isInNames(kind) || (kind === 'discovery' && names.length <= firstRows);
    if (chosen === null && !byAddress) return names;
    const { column, descending } = chosen ?? { column: 'address', descending: false };
    // A collator is many times faster than `localeCompare`, which thousands of providers need.
    const collator = new Intl.Collator(locale, { numeric: true });
    const keyed = names.map((name) => ({ name, key: sortKeyOf(rowOf(name), column) }));
    keyed.sort(({ key: left }, { key: right }) => {
      if (left === null || right === null) return Number(left === null) - Number(right === null);
      const order = typeof left === 'number' ? left - Number(right) : collator.compare(left, String(right));
      return descending ? -order : order;
    });
    return keyed.map(({ name }) => name);
  }, [names, chosen, instances, locale]);
}
