'use client';

import { useQueryClient } from '@tanstack/react-query';
import { ListTree } from 'lucide-react';
import { parseAsBoolean, useQueryState } from 'nuqs';
import { useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { NoAccess } from '@/components/editing/no-access';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import { formatNumber } from '@/lib/base/format';
import { useChildren, useOverrides, type ChildList } from '@/lib/queries/children';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import type { DraftKey } from '@/lib/queries/draft-store';
import { useRowStore } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useSizes } from '@/lib/queries/sizes';
import { ChildrenTable } from './children-table';
import { OverrideNote } from './override-note';
import { SizesMenu, SubtreeSizes } from './subtree-sizes';
import { UnsavedValues } from './unsaved-values';
import { useChildFilter } from './use-child-filter';
import { useInstances } from './use-instances';

export interface ChildrenTabProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly stat: StatView;
  /** The drafts of the children's values. */
  readonly drafts: readonly DraftKey[];
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  /** `isValue` asks for the child's value, even if it is a folder. */
  readonly onOpen: (path: string, isValue: boolean) => void;
  readonly onCreate: (() => void) | null;
}

/** Shows the children as a table: as instances if they are, or else with their names and values. */
export function ChildrenTab(props: ChildrenTabProps) {
  const { cluster, path, stat } = props;
  const t = useTranslations('node.children');
  const { data, error, refetch } = useChildren(useQueryClient(), cluster.id, path, '', useRowStore());
  const { names, deleted } = useListedNames(path, data);
  if (isApiError(error, 'NO_AUTH')) return <NoAccess cluster={cluster} />;
  if (data === undefined && error !== null) {
    return <ErrorState error={error} subject={path} onRetry={() => void refetch()} />;
  }
  if (data === undefined) return <ChildrenSkeleton />;
  if (data.total === 0 && deleted.length === 0) {
    return (
      <EmptyState
        icon={ListTree}
        title={t('empty')}
        actions={
          props.onCreate !== null &&
          stat.ephemeralOwner === '0x0' && <CreateButton onCreate={props.onCreate} />
        }
      >
        {stat.ephemeralOwner === '0x0' ? t('emptyNext') : t('ephemeralEmpty')}
      </EmptyState>
    );
  }
  return <ChildrenView {...props} list={data} names={names} deleted={deleted} />;
}

interface ChildrenViewProps extends ChildrenTabProps {
  readonly list: ChildList;
  readonly names: readonly string[];
  readonly deleted: readonly string[];
}

function ChildrenView(props: ChildrenViewProps) {
  const { cluster, path, filter, list } = props;
  const t = useTranslations('node.children');
  const { locale } = useDisplay();
  const sizes = useSizes(cluster.id, path);
  const measured = sizes.view?.state === 'done' ? sizes.view.children : null;
  const [showsNames, setShowsNames] = useQueryState('names', parseAsBoolean.withDefault(false));
  const found = useInstances(path, props.names);
  const instances = showsNames ? null : found;
  const overrides = useOverrides(cluster.id, path, instances?.kind === 'dubboProvider') ?? [];
  const needle = useDeferredValue(filter.trim().toLowerCase());
  const { names, unread } = useChildFilter(path, props.names, needle, found, showsNames);
  const deleted = useMemo(() => props.deleted.filter((name) => names.includes(name)), [props.deleted, names]);
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1.5">
        <SearchInput
          label={t('filter')}
          value={filter}
          onChange={(event) => props.onFilter(event.target.value)}
          className="w-48 sm:w-56"
        />
        <span role="status" className="tnum text-xs text-ink-3">
          {t('count', { shown: number(names.length - deleted.length), total: number(list.total) })}
          {list.names.length < list.matching &&
            ` · ${t('reading', { count: number(list.names.length), total: number(list.matching) })}`}
          {unread > 0 && ` · ${t('instances.unsearched', { count: unread })}`}
        </span>
        <span className="ml-auto flex items-center gap-2 text-xs text-ink-2">
          {found !== null && (
            <span>
              {t(`instances.kinds.${found.kind}`)} ·{' '}
              <button type="button" className="link py-1" onClick={() => void setShowsNames(!showsNames)}>
                {t(showsNames ? 'instances.showInstances' : 'instances.showNames')}
              </button>
            </span>
          )}
          {/* The sizes are columns beside the names. */}
          <SizesMenu sizes={sizes} onMeasure={() => found !== null && void setShowsNames(true)} />
        </span>
        <SubtreeSizes sizes={sizes} />
      </div>
      <OverrideNote cluster={cluster.id} overrides={overrides} />
      {names.length === 0 ? (
        <EmptyState
          title={t(found === null ? 'noMatch' : 'instances.noMatch', { filter })}
          actions={<Button onClick={() => props.onFilter('')}>{t('clear')}</Button>}
        >
          {t('noMatchNext', { total: number(list.total) })}
        </EmptyState>
      ) : (
        <ChildrenTable
          {...{ cluster, path, names, deleted, instances, overrides }}
          sizes={measured}
          onOpen={props.onOpen}
        />
      )}
      {props.drafts.length > 0 && <UnsavedValues cluster={cluster} path={path} keys={props.drafts} />}
    </div>
  );
}

/** Returns the names, and those among them that were just deleted. */
function useListedNames(path: string, list: ChildList | undefined) {
  const complete = useMemo(
    () => new Map(list !== undefined && list.names.length === list.total ? [[path, list.names]] : []),
    [list, path],
  );
  const lingering = useLingeringLists(usePointInTime()?.at, complete).get(path);
  return useMemo(
    () => ({ names: (lingering ?? list)?.names ?? [], deleted: [...(lingering?.deleted.keys() ?? [])] }),
    [lingering, list],
  );
}

function CreateButton({ onCreate }: { readonly onCreate: () => void }) {
  const t = useTranslations('node.actions');
  return <Button onClick={onCreate}>{t('create')}</Button>;
}

function ChildrenSkeleton() {
  const lines = [0, 1, 2, 3, 4, 5, 6, 7];
  return (
    <div className="flex flex-col gap-3 p-3">
      {lines.map((line) => (
        <Skeleton key={line} className="h-4 w-full" />
      ))}
    </div>
  );
}
