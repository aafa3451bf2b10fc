'use client';

import { ArrowUp, Eye, Pause, Play, SearchX } from 'lucide-react';
import { parseAsString, useQueryState } from 'nuqs';
import { useMemo, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import type { SavedWatch, WatchedChange } from '@/lib/api/saved-watches';
import { clockOf } from '@/lib/base/format';
import { pathHas, type Clock } from '@/lib/base/readable-names';
import type { WatchedRows } from '@/lib/queries/watched-feed';
import { StoredRows, useStoredEntries } from './stored-rows';
import { unreadText } from './unread-count';
import { useMarkSeen } from './use-mark-seen';
import { useWatchedRows, type WatchedScope } from './use-watched-rows';
import { WatchNotes } from './watch-notes';
import { WatchRows } from './watch-rows';

export interface ChangesPaneProps {
  readonly scope: WatchedScope;
  readonly unread: number;
  /** The watches of the scope, with their read positions at the start of the visit. */
  readonly atStart: readonly SavedWatch[];
  readonly onOpen: (id: number) => void;
}

type Searched = Pick<WatchedChange, 'path'> & {
  readonly kind: string;
  readonly preview?: Pick<NonNullable<WatchedChange['preview']>, 'field' | 'before' | 'after'> | null;
};

/** A gap passes every filter, because the missing changes may have matched. */
const matches = ({ kind, path, preview }: Searched, needle: string, clock: Clock): boolean =>
  kind === 'gap' ||
  pathHas(path, needle, clock) ||
  [preview?.field, preview?.before, preview?.after].some((text) => text?.toLowerCase().includes(needle));

/** Lists the changes of the selected watch, or of all. New rows wait while the list is paused or scrolled. */
export function ChangesPane({ scope, unread, atStart, onOpen }: ChangesPaneProps) {
  const t = useTranslations('watches');
  const { cluster } = scope;
  const scroller = useRef<HTMLDivElement>(null);
  const [filter, setFilter] = useQueryState('q', parseAsString.withDefault(''));
  const [isPaused, setPaused] = useState(false);
  const [isScrolled, setScrolled] = useState(false);
  const [rows, feed] = useWatchedRows(scope, isPaused || isScrolled);
  const isLive = !isPaused && !isScrolled && !rows.lacksNewest;
  const needle = filter.trim().toLowerCase();
  const clock = clockOf(useDisplay().zone);
  const shown = useMemo(
    () => rows.changes?.filter((change) => matches(change, needle, clock)) ?? [],
    [rows.changes, needle, clock],
  );
  const stored = useStoredEntries(scope).filter((entry) => matches(entry, needle, clock));
  useMarkSeen(scope, rows, isLive && needle === '');
  const showNewest = (): void => {
    setPaused(false);
    scroller.current!.scrollTop = 0;
    if (rows.lacksNewest) feed.reload();
  };
  return (
    <>
      <div className="flex min-h-11.25 shrink-0 items-center gap-2 border-b border-line px-3">
        <div className="max-w-64 min-w-0 grow basis-0">
          <SearchInput
            label={t('filter')}
            value={filter}
            onChange={(event) => void setFilter(event.target.value)}
          />
        </div>
        <span className="ml-auto" />
        {(rows.lacksNewest || (!isLive && rows.isBehind && unread > 0)) && (
          <Button icon={ArrowUp} tone="quiet" onClick={showNewest}>
            {unread > 0 ? t('unreadCount', { count: unreadText(unread) }) : t('showNewest')}
          </Button>
        )}
        <Button icon={isPaused ? Play : Pause} onClick={isPaused ? showNewest : () => setPaused(true)}>
          {t(isPaused ? 'resume' : 'pause')}
        </Button>
      </div>
      <WatchNotes {...scope} />
      {rows.error !== null && <ErrorNote error={rows.error} onRetry={feed.reload} className="m-3" />}
      <div
        ref={scroller}
        onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop > 0)}
        className="relative min-h-0 grow overflow-x-hidden overflow-y-auto"
      >
        {rows.changes === null ? (
          rows.error === null && <Skeleton className="m-3 h-40" />
        ) : (
          <>
            <WatchRows
              cluster={cluster}
              changes={shown}
              watches={atStart}
              hasOlder={rows.next !== null}
              onOpen={onOpen}
            />
            {shown.length + stored.length === 0 && (
              <NoRows isFiltered={needle !== ''} hasOlder={rows.next !== null} />
            )}
            <Footer rows={rows} isFiltered={needle !== ''} onOlder={feed.loadOlder} />
            <StoredRows cluster={cluster} entries={stored} />
          </>
        )}
      </div>
    </>
  );
}

function NoRows({ isFiltered, hasOlder }: { readonly isFiltered: boolean; readonly hasOlder: boolean }) {
  const t = useTranslations('watches');
  return (
    <EmptyState
      icon={isFiltered ? SearchX : Eye}
      title={t(isFiltered ? 'noMatch' : hasOlder ? 'noRecentChanges' : 'noChanges')}
    >
      {t(isFiltered ? 'noMatchNext' : 'noChangesNext')}
    </EmptyState>
  );
}

interface FooterProps {
  readonly rows: WatchedRows;
  readonly isFiltered: boolean;
  readonly onOlder: () => void;
}

function Footer({
  rows: { changes, next, expiredBefore, isLoadingOlder },
  isFiltered,
  onOlder,
}: FooterProps) {
  const t = useTranslations('watches');
  const clock = clockOf(useDisplay().zone);
  if (next === null && expiredBefore === null) return null;
  return (
    <div className="flex flex-wrap items-center gap-2 px-3 py-2 text-xs text-ink-2">
      {next === null ? (
        t('expired', { time: clock(expiredBefore!) })
      ) : (
        // It stays enabled while it loads, so that it keeps the focus.
        <Button aria-busy={isLoadingOlder} onClick={() => !isLoadingOlder && onOlder()}>
          {t(isLoadingOlder ? 'loadingOlder' : 'older')}
        </Button>
      )}
      {next !== null && isFiltered && t('searched', { count: changes!.length })}
    </div>
  );
}
