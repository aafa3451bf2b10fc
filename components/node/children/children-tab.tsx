'use client';

import { useQueryClient } from '@tanstack/react-query';
import { ListTree } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { NoAccess } from '@/components/editing/no-access';
import { Button } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import { useChildren, useOverrides, type ChildList } from '@/lib/queries/children';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import type { DraftKey } from '@/lib/queries/draft-store';
import { useRowStore } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { ServiceAnswer } from '../service/service-answer';
import { useService } from '../service/use-service';
import { ChildrenView, type ChildrenViewProps } from './children-view';
import { hasProviders } from './instance-rows';
import { UnsavedValues } from './unsaved-values';

export interface ChildrenTabProps extends Pick<
  ChildrenViewProps,
  'cluster' | 'path' | 'filter' | 'onFilter' | 'onOpen'
> {
  readonly stat: StatView;
  /** The drafts of the children's values. */
  readonly drafts: readonly DraftKey[];
  readonly onCreate: (() => void) | null;
}

const none: never[] = [];

/** Shows the children as a table: as service instances if they are registrations, and otherwise with their names and values. */
export function ChildrenTab(props: ChildrenTabProps) {
  const { cluster, path, stat } = props;
  const { data, error, refetch } = useChildren(useQueryClient(), cluster.id, path, '', useRowStore());
  const { names, deleted } = useListedNames(path, data);
  const state = useService(cluster.id, path, stat.pzxid);
  const others = state.service?.instances ?? none;
  const areProviders = useMemo(() => hasProviders(path, names), [path, names]);
  const overrides = useOverrides(cluster.id, path, areProviders) ?? none;
  if (isApiError(error, 'NO_AUTH')) return <NoAccess cluster={cluster} />;
  if (data === undefined && error !== null) {
    return <ErrorState error={error} subject={path} onRetry={() => void refetch()} />;
  }
  if (data === undefined) return <ChildrenSkeleton />;
  const isAnswered = state.service !== null && (state.service !== undefined || state.error === null);
  return (
    <div className="flex h-full min-h-0 flex-col">
      <ServiceAnswer cluster={cluster.id} path={path} state={state} overrides={overrides} />
      {data.total + deleted.length + others.length > 0 ? (
        <ChildrenView {...props} list={data} {...{ names, deleted, others, overrides }} />
      ) : (
        !isAnswered && <NoChildren {...props} />
      )}
      {props.drafts.length > 0 && <UnsavedValues cluster={cluster} path={path} keys={props.drafts} />}
    </div>
  );
}

function NoChildren({ stat, onCreate }: ChildrenTabProps) {
  const t = useTranslations('node.children');
  const isPersistent = stat.ephemeralOwner === '0x0';
  return (
    <EmptyState
      icon={ListTree}
      title={t('empty')}
      actions={onCreate !== null && isPersistent && <CreateButton onCreate={onCreate} />}
    >
      {t(isPersistent ? 'emptyNext' : 'ephemeralEmpty')}
    </EmptyState>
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
