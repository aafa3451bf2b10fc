'use client';

import { useRouter } from 'next/navigation';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { useDisplay } from '@/components/ui/display';
import { sortRows, type Sort } from '@/components/ui/sort';
import { Num } from '@/components/ui/values';
import { VirtualTable, type WideColumn } from '@/components/ui/virtual-table';
import type { SessionRow } from '@/lib/api/sessions';
import { pagePaths } from '@/lib/queries/paths';
import { knownColumns } from './known-columns';
import { byHost, type HostRow } from './session-rows';

export interface HostTableProps {
  readonly cluster: string;
  readonly rows: readonly SessionRow[];
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
}

const counts = [
  ['sessions', '72px'],
  ['members', '72px'],
  ['queued', '64px'],
  ['maxLatencyMs', '72px'],
  ['watches', '76px'],
  ['ephemerals', '84px'],
  ['received', '92px'],
  ['sent', '92px'],
] as const satisfies readonly (readonly [keyof HostRow, string])[];

export function HostTable({ cluster, rows, sort, onSort }: HostTableProps) {
  const t = useTranslations('sessions');
  const { locale } = useDisplay();
  const router = useRouter();
  const hosts = useMemo(() => byHost(rows), [rows]);
  const noHost = t(rows.some(({ state }) => state === 'unknown') ? 'connectionUnknown' : 'noHost');
  const all = useMemo(
    (): readonly WideColumn<HostRow>[] => [
      {
        key: 'host',
        head: t('columns.host'),
        width: 'minmax(220px, 1fr)',
        sortKey: ({ host }) => host,
        cell: ({ host }) =>
          host === null ? noHost : <ClientName plain withAddress cluster={cluster} address={host} />,
      },
      ...counts.map(([key, width]): WideColumn<HostRow> => ({
        key,
        head: t(`columns.${key === 'maxLatencyMs' ? 'maxLatency' : key}`),
        width,
        numeric: true,
        phone: key === 'sessions' || key === 'ephemerals' || key === 'received' ? 'labelled' : 'hidden',
        sortKey: (row) => row[key],
        cell: (row) => <Num value={row[key]} />,
      })),
    ],
    [t, cluster, noHost],
  );
  const { columns, minWidthPx } = knownColumns(all, hosts);
  const shownSort = sort ?? { column: 'sessions', descending: true };
  const column = columns.find(({ key }) => key === shownSort.column) ?? columns[1];
  const ordered = sortRows(hosts, column!.sortKey!, shownSort.descending, locale);
  return (
    <VirtualTable
      label={t('views.hosts')}
      columns={columns}
      rows={ordered}
      rowKey={({ host }) => host ?? ''}
      sort={shownSort}
      onSort={onSort}
      onOpen={({ host }) =>
        router.push(
          host === null ? pagePaths.sessions(cluster) : pagePaths.client(cluster, { address: host }),
        )
      }
      minWidthPx={minWidthPx}
      className="max-h-[max(320px,calc(100dvh-280px))]"
    />
  );
}
