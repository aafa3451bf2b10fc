'use client';

import { Lock } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { NodeName } from '@/components/ui/node-name';
import { Panel } from '@/components/ui/panel';
import { EmptyState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Since, Unknown } from '@/components/ui/values';
import type { LockListResponse, LockRow } from '@/lib/api/locks';
import { sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { joinPath } from '@/lib/protocol/path';
import { Deadlock } from './deadlock';
import { LongWait } from './long-wait';
import { OwnerCell, SessionEnd } from './owner-cell';
import type { LockRelease } from './release';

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
  const locks = list.locks.filter(({ kind }) => kind !== 'member');
  const groups = list.locks.filter(({ kind }) => kind === 'member');
  const lockColumns = useLockColumns(cluster, onOpen, onRelease);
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
      <Panel flush title={t('locks')} note={t('found', { count: locks.length })}>
        {list.deadlocks.map((cycle) => (
          <Deadlock key={cycle.map(({ session }) => session).join()} cycle={cycle} />
        ))}
        {locks.length === 0 ? (
          <EmptyState icon={Lock} title={t('noLocks')}>
            {t('noLocksNext')}
          </EmptyState>
        ) : (
          <Table label={t('locks')} columns={lockColumns} rows={locks} rowKey={rowKey} />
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
  const problems = useTranslations('problems');
  return useMemo(
    () => ({
      key: 'path',
      head: t('columns.lock'),
      className: 'max-w-40 sm:max-w-96',
      cell: ({ path, kind, family, holder, numbersUsed, longWait }) => (
        <>
          <button
            type="button"
            aria-label={path}
            onClick={() => onOpen(path)}
            className="link block max-w-full"
          >
            {/* An election without a queue consists of a single znode. */}
            <NodeName name={kind === 'leader' ? joinPath(path, holder.name) : path} />
          </button>
          <span className="block text-xs text-ink-3">
            {t(`kinds.${kind}`)}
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
    [t, problems, onOpen],
  );
}

function useLockColumns(
  cluster: string,
  onOpen: (path: string) => void,
  onRelease: LockListProps['onRelease'],
): readonly Column<LockRow>[] {
  const t = useTranslations('locks');
  const path = usePathColumn(onOpen);
  return useMemo((): readonly Column<LockRow>[] => {
    const release: Column<LockRow> = {
      key: 'release',
      head: t('columns.action'),
      numeric: true,
      cell: (row) => (
        <Button
          aria-label={t('release.of', { path: row.path })}
          onClick={() =>
            onRelease?.({
              path: row.path,
              holder: row.holder,
              next: row.next.map(({ address, session }) => address ?? session),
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
        head: <span title={t('sinceHint')}>{t('columns.held')}</span>,
        numeric: true,
        cell: ({ holder }) => (holder.createdAt === null ? <Unknown /> : <Since at={holder.createdAt} />),
      },
      {
        key: 'ends',
        head: t('columns.ends'),
        className: 'text-xs',
        cell: ({ holder }) => <SessionEnd owner={holder} />,
      },
      {
        key: 'next',
        head: t('columns.next'),
        className: 'text-xs',
        cell: ({ next, waiting }) =>
          waiting === 0 ? (
            <span className="text-ink-3">{t('nobodyWaits')}</span>
          ) : (
            <>
              <span className="block font-mono break-all">
                {next.map(({ address, session }) => address ?? session).join(', ')}
              </span>
              <span className="text-ink-3">{t('waitingCount', { count: waiting })}</span>
            </>
          ),
      },
      ...(onRelease === null ? [] : [release]),
    ];
  }, [cluster, path, onRelease, t]);
}
