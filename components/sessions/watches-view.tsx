'use client';

import { Eye, SearchX, X } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { needsSetting } from '@/components/clients/needs-setting';
import { Button, buttonClass, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { MemberName } from '@/components/ui/member-name';
import { usePageReading } from '@/components/ui/page-reading';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { Segmented } from '@/components/ui/segmented';
import { sortRows } from '@/components/ui/sort';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { Num, Unknown } from '@/components/ui/values';
import { VirtualTable, type WideColumn } from '@/components/ui/virtual-table';
import type { WatchCounts, WatchesReading } from '@/lib/api/watches';
import { ownReadBytesMax, watchesBytes } from '@/lib/api/member-facts/reading-costs';
import { pagePaths } from '@/lib/queries/paths';
import { useReadOnOpen } from '@/lib/queries/read-on-open';
import { useReadWatches, useWatchers, useWatchReading } from '@/lib/queries/watches';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { knownColumns } from './known-columns';
import { SessionDetail } from './session-detail';
import { watchSides, type SessionsUrlState, type WatchSide } from './use-sessions-url-state';

/** Shows which sessions watch which paths. Opening it counts the watches, and also lists them if the list is small. */
export function WatchesView(props: { readonly cluster: string; readonly address: SessionsUrlState }) {
  const { cluster, address } = props;
  const t = useTranslations('sessions.watches');
  const filter = useDeferredValue(address.q);
  const query = useWatchReading(cluster, filter);
  const read = useReadWatches(cluster);
  const { data } = query;
  const bytes = data === undefined ? undefined : watchesBytes(data.counts);
  const needsConfirmation = useReadOnOpen(read, cluster, bytes);
  usePageReading({
    at: data?.reading?.at,
    busy: read.isPending,
    cost: t('cost'),
    onRefresh: () => (needsConfirmation && !data?.reading ? void query.refetch() : read.mutate()),
  });
  if (data === undefined) {
    return query.error === null ? (
      <Skeleton className="h-96" />
    ) : (
      <ErrorState error={query.error} onRetry={() => void query.refetch()} />
    );
  }
  const { counts, reading } = data;
  const { sources, coverage } = reading ?? counts;
  const notes = <ReadingNotes withAdvice subject="watches" sources={sources} coverage={coverage} />;
  // Members that cannot count their watches may still list them.
  if (reading !== null && needsSetting(sources) && counts.coverage === 'none') return notes;
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Counts counts={counts} reading={reading} />
        <span className="ml-auto">
          {needsConfirmation && reading === null && (
            <Button tone="primary" busy={read.isPending} onClick={() => read.mutate()}>
              {t('read')}
            </Button>
          )}
        </span>
        {needsConfirmation && <CostNote counts={counts} />}
      </div>
      {read.error !== null && <ErrorNote error={read.error} />}
      {notes}
      {reading?.coverage === 'none' ? (
        !needsSetting(sources) && (
          <EmptyState icon={Eye} title={t('notLoaded')}>
            {t('notLoadedNext')}
          </EmptyState>
        )
      ) : reading !== null ? (
        <WatchTables cluster={cluster} reading={reading} filter={filter} address={address} />
      ) : needsConfirmation && !read.isPending ? (
        <EmptyState icon={Eye} title={t('notRead')} />
      ) : (
        read.error === null && <Skeleton className="h-96" />
      )}
    </div>
  );
}

function Counts(props: { readonly counts: WatchCounts; readonly reading: WatchesReading | null }) {
  const { counts, reading } = props;
  const t = useTranslations('sessions.watches');
  if (reading !== null && reading.coverage !== 'none') {
    // The members' own counts include a path once for each member that has a watch on it.
    const { watches, sessions, paths } = reading;
    return (
      <span className="tnum text-sm">
        {t(reading.coverage === 'complete' ? 'listed' : 'listedAtLeast', { watches, sessions, paths })}
      </span>
    );
  }
  if (counts.coverage === 'none') return <span>{t('uncounted')}</span>;
  return (
    <span className="tnum text-sm">
      {t(counts.coverage === 'complete' ? 'count' : 'countAtLeast', {
        watches: counts.watches,
        sessions: counts.sessions,
      })}
    </span>
  );
}

function CostNote({ counts }: { readonly counts: WatchCounts }) {
  const words = useTranslations('clients.reading');
  const t = useTranslations('sessions.watches');
  const { locale } = useDisplay();
  const known = counts.coverage !== 'none';
  const sizes = {
    size: known ? formatBytes(watchesBytes(counts), locale) : '?',
    limit: formatBytes(ownReadBytesMax, locale),
  };
  return (
    <p className="w-full text-xs text-ink-2">
      {words('large', sizes)} {t('cost')}
    </p>
  );
}

interface WatchTablesProps {
  readonly cluster: string;
  readonly reading: WatchesReading;
  readonly filter: string;
  readonly address: SessionsUrlState;
}

function WatchTables({ cluster, reading, filter, address }: WatchTablesProps) {
  const t = useTranslations('sessions.watches');
  const { locale } = useDisplay();
  const number = (value: number) => formatNumber(value, locale);
  const byPath = address.by === 'path';
  const shown = byPath ? reading.byPath.length : reading.bySession.length;
  const open = byPath ? address.watched : address.id;
  return (
    <div className={cx('grid items-start gap-3', open !== null && 'lg:grid-cols-[minmax(0,1fr)_360px]')}>
      <div className="min-w-0 overflow-clip rounded-base border border-line bg-surface">
        <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
          <Segmented<WatchSide>
            label={t('by')}
            value={address.by}
            onChange={address.setBy}
            options={watchSides.map((value) => ({
              value,
              label: value === 'path' ? t('byPath') : t('bySession'),
            }))}
          />
          <SearchInput
            label={t('filter')}
            value={address.q}
            onChange={(event) => address.setQ(event.target.value)}
            className="w-full max-w-64"
          />
          <span role="status" className="tnum text-xs text-ink-3">
            {byPath
              ? t(shown === reading.paths ? 'allPaths' : 'shownPaths', {
                  shown: number(shown),
                  total: number(reading.paths),
                })
              : t(shown === reading.sessions ? 'allSessions' : 'shownSessions', {
                  shown: number(shown),
                  total: number(reading.sessions),
                })}
            {reading.outside > 0 && ` · ${t('outside', { count: number(reading.outside) })}`}
          </span>
        </div>
        {shown === 0 ? (
          <EmptyState
            icon={SearchX}
            title={
              filter === ''
                ? t(reading.coverage === 'complete' ? 'none' : 'noneSeen')
                : t('noMatch', { filter })
            }
          >
            {filter === '' && t('noneNext')}
          </EmptyState>
        ) : byPath ? (
          <PathTable reading={reading} address={address} />
        ) : (
          <WatcherTable cluster={cluster} reading={reading} address={address} />
        )}
      </div>
      {byPath && address.watched !== null && (
        <div className="order-first min-w-0 lg:order-none">
          <Watchers cluster={cluster} path={address.watched} onClose={() => address.setWatched(null)} />
        </div>
      )}
      {!byPath && address.id !== null && (
        <div className="order-first min-w-0 lg:order-none">
          <SessionDetail cluster={cluster} id={address.id} onClose={() => address.setId(null)} />
        </div>
      )}
    </div>
  );
}

interface TableProps {
  readonly reading: WatchesReading;
  readonly address: SessionsUrlState;
}

const tableHeight = 'max-h-[max(320px,calc(100dvh-378px))]';
type PathRow = WatchesReading['byPath'][number];
type WatcherRow = WatchesReading['bySession'][number];

function PathTable({ reading, address }: TableProps) {
  const t = useTranslations('sessions.watches');
  const columns = useMemo(
    (): readonly WideColumn<PathRow>[] => [
      {
        key: 'path',
        head: t('path'),
        width: 'minmax(180px, 1fr)',
        sortKey: ({ path }) => path,
        cell: ({ path }) => <ReadablePath path={path} truncate />,
      },
      {
        key: 'watchers',
        head: t('watchers'),
        hint: t('watchersHint'),
        width: '90px',
        numeric: true,
        sortKey: ({ watchers }) => watchers,
        cell: ({ watchers }) => <Num value={watchers} />,
      },
    ],
    [t],
  );
  const rows = useOrdered(reading.byPath, columns, address);
  return (
    <VirtualTable
      label={t('watchers')}
      columns={columns}
      rows={rows}
      rowKey={({ path }) => path}
      sort={address.sort}
      onSort={address.setSort}
      openKey={address.watched}
      onOpen={({ path }) => address.setWatched(path)}
      minWidthPx={320}
      className={tableHeight}
    />
  );
}

function WatcherTable({ cluster, reading, address }: TableProps & { readonly cluster: string }) {
  const t = useTranslations('sessions');
  const columns = useMemo(
    (): readonly WideColumn<WatcherRow>[] => [
      {
        key: 'address',
        head: t('columns.client'),
        width: 'minmax(180px, 2fr)',
        sortKey: ({ address }) => address,
        cell: ({ id, address }) => (
          <ClientName plain withAddress cluster={cluster} session={id} address={address} />
        ),
      },
      {
        key: 'id',
        head: t('columns.id'),
        width: '136px',
        sortKey: ({ id }) => BigInt(id),
        className: 'tnum font-mono text-xs',
        cell: ({ id }) => id,
      },
      {
        key: 'member',
        head: t('columns.member'),
        width: 'minmax(128px, 1fr)',
        phone: 'hidden',
        sortKey: ({ member }) => member,
        cell: ({ member }) => (member === null ? <Unknown /> : <MemberName address={member} />),
      },
      {
        key: 'watches',
        head: t('columns.watches'),
        width: '90px',
        numeric: true,
        sortKey: ({ watches }) => watches,
        cell: ({ watches }) => <Num value={watches} />,
      },
    ],
    [cluster, t],
  );
  const rows = useOrdered(reading.bySession, columns, address);
  return (
    <VirtualTable
      label={t('views.watches')}
      {...knownColumns(columns, rows)}
      rows={rows}
      rowKey={({ id }) => id}
      sort={address.sort}
      onSort={address.setSort}
      openKey={address.id}
      onOpen={({ id }) => address.setId(id)}
      className={tableHeight}
    />
  );
}

/** Sorts by the selected column, or else keeps the server's order (highest count first). */
function useOrdered<Row>(
  rows: readonly Row[],
  columns: readonly WideColumn<Row>[],
  { sort }: SessionsUrlState,
): readonly Row[] {
  const { locale } = useDisplay();
  const column = columns.find(({ key }) => key === sort?.column);
  return sort === null || column?.sortKey === undefined
    ? rows
    : sortRows(rows, column.sortKey, sort.descending, locale);
}

function Watchers(props: { readonly cluster: string; readonly path: string; readonly onClose: () => void }) {
  const { cluster, path, onClose } = props;
  const t = useTranslations('sessions.watches');
  const readable = useReadablePath();
  const { data } = useWatchers(cluster, path);
  return (
    <section
      aria-label={t('watchersOf', { path: readable(path) })}
      onKeyDown={(event) => event.key === 'Escape' && onClose()}
      className="min-w-0 overflow-clip rounded-base border border-line bg-surface"
    >
      <header className="flex min-h-9 items-center gap-1 border-b border-line py-1 pr-1 pl-3">
        <h2 className="min-w-0 grow text-xs">
          <ReadablePath path={path} truncate />
        </h2>
        <IconButton icon={X} label={t('close')} onClick={onClose} />
      </header>
      {data === undefined ? (
        <Skeleton className="m-3 h-24" />
      ) : (
        <div className="flex flex-col gap-2 px-3 py-2">
          <p>{t(data.coverage === 'complete' ? 'fires' : 'firesAtLeast', { count: data.total })}</p>
          <ul className="flex flex-col gap-0.5">
            {data.watchers.map(({ id, address }) => (
              <li key={id} className="flex items-center justify-between gap-x-2 py-0.5">
                <ClientName cluster={cluster} session={id} address={address} />
                {address !== null && <span className="font-mono text-xs text-ink-3">{id}</span>}
              </li>
            ))}
          </ul>
          <Link href={pagePaths.tree(cluster, path)} className={buttonClass('default', 'self-start')}>
            {t('openNode')}
          </Link>
        </div>
      )}
    </section>
  );
}
