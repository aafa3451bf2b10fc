'use client';

import { useQueryClient } from '@tanstack/react-query';
import { ListTree } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { NoAccess } from '@/components/editing/no-access';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { ClusterView } from '@/lib/api/clusters';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import { clockOf, formatNumber } from '@/lib/base/format';
import { nameHas } from '@/lib/base/readable-names';
import { useChildren, type ChildList } from '@/lib/queries/children';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import type { DraftKey } from '@/lib/queries/draft-store';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useSizes } from '@/lib/queries/sizes';
import { ChildrenTable } from './children-table';
import { SubtreeSizes } from './subtree-sizes';
import { UnsavedValues } from './unsaved-values';

export interface ChildrenTabProps {
  readonly cluster: ClusterView;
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

/** Shows the children and their values as a table. */
export function ChildrenTab(props: ChildrenTabProps) {
  const { cluster, path, stat, filter } = props;
  const t = useTranslations('node.children');
  const { locale } = useDisplay();
  const client = useQueryClient();
  const { data, error, refetch } = useChildren(client, cluster.id, path, '');
  const sizes = useSizes(cluster.id, path);
  const measured = sizes.view?.state === 'done' ? sizes.view.children : null;
  const needle = useDeferredValue(filter.trim().toLowerCase());
  const { names, deleted } = useShownNames(path, data, needle);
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
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
        <SearchInput
          label={t('filter')}
          value={filter}
          onChange={(event) => props.onFilter(event.target.value)}
          className="w-56"
        />
        <span role="status" className="tnum text-xs text-ink-3">
          {t('count', { shown: number(names.length - deleted.length), total: number(data.total) })}
          {data.names.length < data.matching &&
            ` · ${t('reading', { count: number(data.names.length), total: number(data.matching) })}`}
        </span>
        <SubtreeSizes sizes={sizes} />
      </div>
      {names.length === 0 ? (
        <EmptyState
          title={t('noMatch', { filter })}
          actions={<Button onClick={() => props.onFilter('')}>{t('clear')}</Button>}
        >
          {t('noMatchNext', { total: number(data.total) })}
        </EmptyState>
      ) : (
        <ChildrenTable {...{ cluster, path, names, deleted }} sizes={measured} onOpen={props.onOpen} />
      )}
      {props.drafts.length > 0 && <UnsavedValues cluster={cluster} path={path} keys={props.drafts} />}
    </div>
  );
}

/** Returns the names that match the filter, and those among them that were just deleted. */
function useShownNames(path: string, list: ChildList | undefined, needle: string) {
  const { zone } = useDisplay();
  const complete = useMemo(
    () => new Map(list !== undefined && list.names.length === list.total ? [[path, list.names]] : []),
    [list, path],
  );
  const lists = useLingeringLists(usePointInTime()?.at, complete);
  return useMemo(() => {
    const lingering = lists.get(path);
    const clock = clockOf(zone);
    const matches = (name: string): boolean => needle === '' || nameHas(name, needle, clock);
    return {
      names: (lingering ?? list)?.names.filter(matches) ?? [],
      deleted: [...(lingering?.deleted.keys() ?? [])].filter(matches),
    };
  }, [lists, list, path, needle, zone]);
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
