'use client';

import { Lock, SearchX } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { useNameSearch } from '@/components/clients/use-name-search';
import { Term } from '@/components/terms/term';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { SearchInput } from '@/components/ui/input';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { EmptyState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Unknown } from '@/components/ui/values';
import type { LockListResponse, LockRow } from '@/lib/api/locks';
import { sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { joinPath } from '@/lib/protocol/path';
import { LockAge } from './lock-age';
import { Deadlock } from './deadlock';
import { LongWait } from './long-wait';
import { matchingLocks } from './matching-locks';
import { OwnerCell, SessionEnd } from './owner-cell';
import type { LockRelease } from './release';
import { useLocksUrlState } from './use-locks-url-state';

export interface LockListProps {
  readonly cluster: string;
  readonly list: LockListResponse;
  readonly onOpen: (path: string) => void;
  /** Null if the cluster does not allow changes. */
  readonly onRelease: ((release: LockRelease) => void) | null;
}

/** Lists all locks and elections. Groups have no waiters, and get a separate table. */
export function LockList({ cluster, list, onOpen, onRelease }: LockListProps) {
  const t = useTranslations('locks');
  const { locale } = useDisplay();
  const { q, setQ } = useLocksUrlState();
  const { namesOf, isPending } = useNameSearch(cluster, q);
  const matching = matchingLocks(list.locks, q, namesOf);
  const total = list.locks.filter(({ kind }) => kind !== 'member').length;
  const locks = matching.filter(({ kind }) => kind !== 'member');
  const groups = matching.filter(({ kind }) => kind === 'member');
  const isKnown: Readonly<Record<string, boolean>> = {
    since: locks.some(({ holder }) => holder.createdAt !== null),
    ends: locks.some(({ holder }) => holder.persists || (holder.timeoutMs ?? holder.expiresAt) !== null),
  };
  const lockColumns = useLockColumns(cluster, onOpen, onRelease).filter(({ key }) => isKnown[key] ?? true);
  const path = usePathColumn(onOpen);
  const groupColumns = useMemo(
    (): readonly Column<LockRow>[] => [
      path,
      {
        key: 'count',
        head: t('members'),
        numeric: true,
        cell: ({ holding }) => formatNumber(holding, locale),
      },
    ],
    [path, t, locale],
  );
  const rowKey = (row: LockRow) => `${row.path} ${row.family} ${row.kind}`;
  return (
    <>
      <Panel flush>
        {list.locks.length > 0 && (
          <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
            <SearchInput
              label={t('filter')}
              value={q}
              onChange={(event) => setQ(event.target.value)}
              className="w-full max-w-80"
            />
            <span role="status" className="tnum text-xs text-ink-3">
              <Term id="lock">
                {t(locks.length === total ? 'countAll' : 'count', { shown: locks.length, total })}
              </Term>
            </span>
          </div>
        )}
        {list.deadlocks.map((cycle) => (
          <Deadlock cluster={cluster} key={cycle.map(({ session }) => session).join()} cycle={cycle} />
        ))}
        {total === 0 ? (
          <EmptyState icon={Lock} title={t('noLocks')}>
            {t('noLocksNext')}
          </EmptyState>
        ) : locks.length === 0 ? (
          isPending ? (
            <Skeleton className="m-3 h-24" />
          ) : (
            <EmptyState
              icon={SearchX}
              title={<span className="wrap-anywhere">{t('noMatch', { filter: q })}</span>}
            />
          )
        ) : (
          <Table label={t('title')} columns={lockColumns} rows={locks} rowKey={rowKey} />
        )}
        {list.locks.length < list.total && (
          <p className="border-t border-line px-3 py-1.5 text-xs text-ink-3">
            {t('listCut', {
              shown: formatNumber(list.locks.length, locale),
              total: formatNumber(list.total, locale),
            })}
          </p>
        )}
      </Panel>
      {groups.length > 0 && (
        <Panel flush title={t('groups')} note={t('kindNotes.member')}>
          <Table label={t('groups')} columns={groupColumns} rows={groups} rowKey={rowKey} />
        </Panel>
      )}
    </>
  );
}

function usePathColumn(onOpen: (path: string) => void): Column<LockRow> {
  const t = useTranslations('locks');
  const readable = useReadablePath();
  const problems = useTranslations('problems');
  return useMemo(
    () => ({
      key: 'path',
      head: t('columns.node'),
      className: 'max-w-40 sm:max-w-96',
      cell: ({ path, kind, use, family, holder, numbersUsed, longWait }) => (
        <>
          <button
            type="button"
            aria-label={readable(path)}
            onClick={() => onOpen(path)}
            className="link block max-w-full"
          >
            {/* An election without a queue consists of a single znode. */}
            <ReadablePath path={kind === 'leader' ? joinPath(path, holder.name) : path} truncate />
          </button>
          <span className="block text-xs text-ink-3">
            {t(`kinds.${use}`)}
            {family !== 'plain' && ` · ${t(`families.${family}`)}`}
          </span>
          {longWait !== null && <LongWait since={longWait} />}
          {numbersUsed !== null && numbersUsed >= sequenceNearEnd && (
            <Badge tone="warn" title={problems('next.sequenceNearEnd')}>
              {t('numbersEnd')}
            </Badge>
          )}
        </>
      ),
    }),
    [t, readable, problems, onOpen],
  );
}

function useLockColumns(
  cluster: string,
  onOpen: (path: string) => void,
  onRelease: LockListProps['onRelease'],
): readonly Column<LockRow>[] {
  const t = useTranslations('locks');
  const readable = useReadablePath();
  const path = usePathColumn(onOpen);
  return useMemo((): readonly Column<LockRow>[] => {
    const release: Column<LockRow> = {
      key: 'release',
      head: <span className="sr-only">{t('columns.action')}</span>,
      numeric: true,
      phone: 'aside',
      cell: (row) => (
        <Button
          aria-label={t('release.of', { path: readable(row.path) })}
          onClick={() =>
            onRelease?.({
              path: row.path,
              holder: row.holder,
              next: row.next,
              waiting: row.waiting,
            })
          }
        >
          {t('release.open')}…
        </Button>
      ),
    };
    return [
      path,
      {
        key: 'holder',
        head: t('columns.holder'),
        cell: ({ holder, holding }) => (
          <>
            <OwnerCell cluster={cluster} owner={holder} value={holder.value} />
            {holding > 1 && (
              <span className="text-xs text-ink-3">{t('moreHolders', { count: holding - 1 })}</span>
            )}
          </>
        ),
      },
      {
        key: 'since',
        head: t('columns.held'),
        hint: t('sinceHint'),
        numeric: true,
        cell: ({ holder }) => (holder.createdAt === null ? <Unknown /> : <LockAge at={holder.createdAt} />),
      },
      {
        key: 'ends',
        head: t('columns.ends'),
        phone: 'hidden',
        className: 'text-xs',
        cell: ({ holder }) => <SessionEnd owner={holder} />,
      },
      {
        key: 'next',
        head: t('columns.next'),
        className: 'max-w-56',
        cell: ({ next, waiting }) =>
          waiting === 0 ? (
            <span className="text-xs text-ink-3 max-sm:hidden">{t('nobodyWaits')}</span>
          ) : (
            <>
              {next.slice(0, 2).map(({ session, address }, index) => (
                <span key={index} className="block py-0.5 max-sm:hidden">
                  <ClientName cluster={cluster} session={session} address={address} />
                </span>
              ))}
              <span className="text-xs text-ink-3">{t('waitingCount', { count: waiting })}</span>
            </>
          ),
      },
      ...(onRelease === null ? [] : [release]),
    ];
  }, [cluster, path, onRelease, t, readable]);
}
