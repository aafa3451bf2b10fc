'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { MemberName } from '@/components/ui/member-name';
import { sortRows, type Sort } from '@/components/ui/sort';
import { Duration, Num, Unknown } from '@/components/ui/values';
import { VirtualTable, type WideColumn } from '@/components/ui/virtual-table';
import type { SessionRow } from '@/lib/api/sessions';
import { usePageSnapshot } from '@/components/ui/use-page-snapshot';
import { knownColumns } from './known-columns';

export interface SessionTableProps {
  readonly cluster: string;
  readonly rows: readonly SessionRow[];
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
  readonly openId: string | null;
  readonly onOpen: (id: string) => void;
}

export function SessionTable({ cluster, rows, sort, onSort, openId, onOpen }: SessionTableProps) {
  const t = useTranslations('sessions');
  const { locale } = useDisplay();
  const all = useColumns(cluster);
  const { columns, minWidthPx } = useMemo(() => knownColumns(all, rows), [all, rows]);
  const ordered = useMemo(() => {
    const column = columns.find(({ key }) => key === sort?.column);
    return sort === null || column?.sortKey === undefined
      ? rows
      : sortRows(rows, column.sortKey, sort.descending, locale);
  }, [rows, columns, sort, locale]);
  return (
    <VirtualTable
      label={t('title')}
      columns={columns}
      rows={ordered}
      rowKey={({ id }) => id}
      sort={sort}
      onSort={onSort}
      openKey={openId}
      onOpen={({ id }) => onOpen(id)}
      minWidthPx={minWidthPx}
      className="max-h-[max(320px,calc(100dvh-280px))]"
    />
  );
}

type SessionColumn = WideColumn<SessionRow>;
type CountKey = 'queued' | 'avgLatencyMs' | 'maxLatencyMs' | 'watches' | 'ephemerals';

function useColumns(cluster: string): readonly SessionColumn[] {
  const t = useTranslations('sessions');
  return useMemo(() => {
    const count = (key: CountKey, head: string, width: string, hint?: string): SessionColumn => ({
      key,
      head,
      hint,
      width,
      numeric: true,
      phone: key === 'ephemerals' ? 'labelled' : 'hidden',
      sortKey: (row) => row[key],
      cell: (row) => <Num value={row[key]} measure={key === 'avgLatencyMs'} />,
    });
    return [
      ...identityColumns(cluster, t),
      count('queued', t('columns.queued'), '54px', t('columns.queuedHint')),
      count('avgLatencyMs', t('columns.avgLatency'), '54px', t('columns.latencyHint')),
      count('maxLatencyMs', t('columns.maxLatency'), '54px', t('columns.latencyHint')),
      count('watches', t('columns.watches'), '62px', t('columns.watchesHint')),
      count('ephemerals', t('columns.ephemerals'), '80px'),
      {
        key: 'idle',
        head: t('columns.idle'),
        hint: t('columns.idleHint'),
        width: '56px',
        phone: 'hidden',
        numeric: true,
        sortKey: (row) => row.idleMs,
        cell: (row) => (row.idleMs === null ? <Unknown /> : <Duration ms={row.idleMs} />),
      },
      {
        key: 'lastOp',
        head: <span className="pl-2">{t('columns.lastOp')}</span>,
        width: '64px',
        phone: 'hidden',
        sortKey: (row) => row.lastOp,
        className: 'pl-2 font-mono text-xs',
        cell: (row) => row.lastOp ?? <Unknown />,
      },
      {
        key: 'timeout',
        head: t('columns.timeout'),
        width: '58px',
        phone: 'hidden',
        numeric: true,
        sortKey: (row) => row.timeoutMs,
        cell: (row) => (row.timeoutMs === null ? <Unknown /> : <Duration ms={row.timeoutMs} />),
      },
    ];
  }, [cluster, t]);
}

/** A snapshot does not say which clients were connected. */
function NoConnection({ state }: Pick<SessionRow, 'state'>) {
  const t = useTranslations('sessions');
  if (usePageSnapshot() !== null) return null;
  return state === 'disconnected' ? (
    <Badge tone="warn">{t('gone')}</Badge>
  ) : (
    <Badge>{t('connectionUnknown')}</Badge>
  );
}

function identityColumns(
  cluster: string,
  t: ReturnType<typeof useTranslations<'sessions'>>,
): SessionColumn[] {
  return [
    {
      key: 'client',
      head: t('columns.client'),
      width: 'minmax(180px, 2fr)',
      sortKey: ({ address }) => address,
      cell: ({ id, address, state, local }) => (
        <span className="flex items-center gap-1.5">
          <ClientName plain withAddress cluster={cluster} session={id} address={address} />
          {state !== 'connected' && <NoConnection state={state} />}
          {local && <Badge>{t('local')}</Badge>}
        </span>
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
      width: 'minmax(116px, 0.8fr)',
      phone: 'hidden',
      sortKey: ({ member }) => member,
      cell: ({ member }) => (member === null ? <Unknown /> : <MemberName address={member} />),
    },
  ];
}
