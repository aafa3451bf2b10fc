'use client';

import { History } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { madeItem } from '@/components/change-row/change-item';
import { groupChanges } from '@/components/change-row/group-changes';
import { GroupRow } from '@/components/change-row/group-row';
import { ChangeRows } from '@/components/ui/change-row';
import { Skeleton } from '@/components/ui/panel';
import { CompactEmptyState, ErrorNote } from '@/components/ui/states';
import { changesPageMax } from '@/lib/api/limits';
import { useNewestChanges } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';
import { useRefreshEvery } from '@/lib/queries/refresh';
import { useEmptyListTexts } from './use-empty-list-texts';

const pollMs = 10_000;

export interface RecentChangesProps {
  readonly cluster: string;
  /** The number of rows, after grouping. */
  readonly limit: number;
  /** Only the changes of this session, or of the clients at this address. */
  readonly session?: string | undefined;
  readonly address?: string | undefined;
  /** Only the changes in this period. */
  readonly from?: number;
  readonly to?: number;
}

/** Lists the newest changes, for a panel of another page. Each row links to its details. */
export function RecentChanges({ cluster, limit, session, address, from, to }: RecentChangesProps) {
  const t = useTranslations('changes');
  const everyMs = useRefreshEvery(pollMs);
  const filter = { by: 'all', session, client: address, from, to } as const;
  const query = useNewestChanges(cluster, filter, changesPageMax, { again: () => everyMs });
  const { data } = query;
  const items = useMemo(() => data?.changes.map(madeItem) ?? [], [data]);
  const groups = useMemo(() => groupChanges(items), [items]);
  const empty = useEmptyListTexts()(data, from);
  if (data === undefined) {
    if (query.error === null) return <RowsSkeleton count={limit} />;
    return <ErrorNote error={query.error} onRetry={() => void query.refetch()} className="m-3" />;
  }
  if (groups.length === 0)
    return (
      <CompactEmptyState icon={History} title={empty.title}>
        {empty.note || undefined}
      </CompactEmptyState>
    );
  const loaded = { items, hasOlder: data.more, hasAllAuthors: (session ?? address) === undefined };
  return (
    <ChangeRows label={t('recent.title')} items={groups.slice(0, limit)} itemKey={({ key }) => key}>
      {(group) => (
        <GroupRow
          cluster={cluster}
          group={group}
          without={session === undefined ? undefined : 'who'}
          loaded={loaded}
          href={
            group.items[0].kind === 'made' ? pagePaths.change(cluster, group.items[0].change.id) : undefined
          }
        />
      )}
    </ChangeRows>
  );
}

export function RowsSkeleton({ count }: { readonly count: number }) {
  return (
    <div className="divide-y divide-line">
      {Array.from({ length: count }, (_, index) => (
        <div key={index} className="box-content flex h-13 items-center px-3">
          <Skeleton className="h-4 w-full" />
        </div>
      ))}
    </div>
  );
}
