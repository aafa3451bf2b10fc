'use client';

import { History } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import type { ChangesResponse } from '@/lib/api/changes';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useChanges, type ChangesFilter } from '@/lib/queries/changes';
import { useRecorder } from '@/lib/queries/recorder';
import { ChangeTable } from './change-table';

export interface ChangeListProps {
  readonly cluster: string;
  readonly filter: ChangesFilter;
  readonly withPath: boolean;
  readonly onOpen: (id: number) => void;
}

/** Lists the journal page by page, with its retention below. */
export function ChangeList({ cluster, filter, withPath, onOpen }: ChangeListProps) {
  const t = useTranslations('journal');
  const tRecorder = useTranslations('recorder');
  const query = useChanges(cluster, filter);
  const since = useRecorder(cluster).data?.kept?.since ?? null;
  const pages = query.data?.pages;
  if (pages === undefined) {
    if (query.error === null) return <Skeleton className="m-3 h-32" />;
    return <ErrorState error={query.error} onRetry={() => void query.refetch()} />;
  }
  const changes = pages.flatMap((page) => page.changes);
  return (
    <>
      {changes.length === 0 ? (
        <EmptyState icon={History} title={filter.path === undefined ? t('empty') : t('emptyPath')}>
          {since === null ? (
            t('emptyNext')
          ) : (
            <>
              {t('emptySince')} <Time at={since} />
            </>
          )}
        </EmptyState>
      ) : (
        <ChangeTable
          cluster={cluster}
          label={t('title')}
          changes={changes}
          withPath={withPath}
          onOpen={onOpen}
        />
      )}
      <div className="flex flex-wrap items-center gap-3 border-t border-line px-3 py-1.5">
        {since === null && <JournalRetention kept={pages[0]?.kept} durable={pages[0]?.durable ?? true} />}
        {since !== null && (
          <span className="text-xs text-ink-3">
            {tRecorder('oldest')} <Time at={since} />
          </span>
        )}
        {query.hasNextPage && (
          <Button
            className="ml-auto"
            busy={query.isFetchingNextPage}
            onClick={() => void query.fetchNextPage()}
          >
            {t('older')}
          </Button>
        )}
      </div>
    </>
  );
}

interface JournalRetentionProps {
  readonly kept: ChangesResponse['kept'] | undefined;
  readonly durable: boolean;
}

export function JournalRetention({ kept, durable }: JournalRetentionProps) {
  const t = useTranslations('journal');
  const { locale } = useDisplay();
  if (kept === undefined || kept === null) return null;
  return (
    <p className="tnum text-xs text-ink-3">
      {t('kept', {
        entries: formatNumber(kept.entries, locale),
        bytes: formatBytes(kept.bytes, locale),
        max: formatBytes(kept.bytesMax, locale),
      })}
      {kept.dropped > 0 && <> {t('dropped', { count: formatNumber(kept.dropped, locale) })}</>}
      {!durable && <span className="text-warn-text"> {t('notDurable')}</span>}
    </p>
  );
}
