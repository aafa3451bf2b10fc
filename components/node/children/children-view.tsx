'use client';

import { parseAsBoolean, useQueryState } from 'nuqs';
import { useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { EmptyState } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { DubboService } from '@/lib/api/dubbo-service';
import type { Override } from '@/lib/api/instances';
import { formatNumber } from '@/lib/base/format';
import type { ChildList } from '@/lib/queries/children';
import { useSizes } from '@/lib/queries/sizes';
import { ChildrenTable } from './children-table';
import { OverrideNote } from './override-note';
import { SizesMenu, SubtreeSizes } from './subtree-sizes';
import { useChildFilter } from './use-child-filter';
import { useInstances } from './use-instances';

export interface ChildrenViewProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly list: ChildList;
  readonly names: readonly string[];
  readonly deleted: readonly string[];
  /** Dubbo's instances that provide the same interface. They are listed with the children. */
  readonly others: DubboService['instances'];
  readonly overrides: readonly Override[];
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  /** `isValue` asks for the child's value, even if it is a folder. */
  readonly onOpen: (path: string, isValue: boolean) => void;
}

/** The table of children, with its filter. */
export function ChildrenView(props: ChildrenViewProps) {
  const { cluster, path, filter, list, others } = props;
  const t = useTranslations('node.children');
  const { locale } = useDisplay();
  const sizes = useSizes(cluster.id, path);
  const measured = sizes.view?.state === 'done' ? sizes.view.children : null;
  const [wantsNames, setShowsNames] = useQueryState('names', parseAsBoolean.withDefault(false));
  const hasChildren = props.names.length > 0;
  const showsNames = wantsNames && hasChildren;
  const all = useMemo(
    () => (others.length === 0 ? props.names : [...props.names, ...others.map((one) => one.path)]),
    [props.names, others],
  );
  const found = useInstances(path, all, others);
  const instances = showsNames ? null : found;
  const overrides = instances?.kind === 'dubboProvider' ? props.overrides : [];
  const total = list.total + (instances === null ? 0 : others.length);
  const needle = useDeferredValue(filter.trim().toLowerCase());
  const { names, unread } = useChildFilter(
    path,
    instances === null ? props.names : all,
    needle,
    found,
    showsNames,
  );
  const deleted = useMemo(() => props.deleted.filter((name) => names.includes(name)), [props.deleted, names]);
  const shown = names.length - deleted.length;
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <div className="flex min-h-0 grow flex-col">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1.5">
        <SearchInput
          label={t('filter')}
          value={filter}
          onChange={(event) => props.onFilter(event.target.value)}
          className="w-48 sm:w-56"
        />
        <span role="status" className="tnum text-xs text-ink-3">
          {t(shown === total ? 'countAll' : 'count', { shown: number(shown), total: number(total) })}
          {list.names.length < list.matching &&
            ` · ${t('reading', { count: number(list.names.length), total: number(list.matching) })}`}
          {unread > 0 && ` · ${t('instances.unsearched', { count: unread })}`}
        </span>
        <span className="ml-auto flex items-center gap-2 text-xs text-ink-2">
          {found !== null && hasChildren && (
            <span>
              {t(`instances.kinds.${found.kind}`)} ·{' '}
              <button type="button" className="link py-1" onClick={() => void setShowsNames(!showsNames)}>
                {t(showsNames ? 'instances.showInstances' : 'instances.showNames')}
              </button>
            </span>
          )}
          {/* The instance view has no size columns, so measuring switches to the view by name. */}
          {hasChildren && (
            <SizesMenu sizes={sizes} onMeasure={() => found !== null && void setShowsNames(true)} />
          )}
        </span>
        <SubtreeSizes sizes={sizes} />
      </div>
      <OverrideNote cluster={cluster.id} overrides={overrides} />
      {names.length === 0 ? (
        <EmptyState
          title={t(found === null ? 'noMatch' : 'instances.noMatch', { filter })}
          actions={<Button onClick={() => props.onFilter('')}>{t('clear')}</Button>}
        >
          {t('noMatchNext', { total: number(total) })}
        </EmptyState>
      ) : (
        <ChildrenTable
          {...{ cluster, path, names, deleted, instances, overrides }}
          sizes={measured}
          onOpen={props.onOpen}
        />
      )}
    </div>
  );
}
