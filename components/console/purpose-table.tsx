'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Hint } from '@/components/ui/hint';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Num } from '@/components/ui/values';
import type { ConsoleResponse, Purpose } from '@/lib/api/console';

interface PurposeRow {
  readonly purpose: Purpose;
  /** One entry per cluster, in the report's order. */
  readonly costs: readonly { readonly perSecond: number; readonly total: number }[];
}

/** Shows requests by purpose: the rate per second over the last minute, and the total. */
export function PurposeTable({ report }: { readonly report: ConsoleResponse }) {
  const t = useTranslations('console');
  const { clusters } = report;
  const isOne = clusters.length === 1;
  const rows = useMemo(
    (): readonly PurposeRow[] =>
      (clusters[0]?.requests ?? []).map(({ purpose }, index) => ({
        purpose,
        costs: clusters.map(({ requests }) => requests[index]!),
      })),
    [clusters],
  );
  const columns = useMemo(
    (): readonly Column<PurposeRow>[] => [
      {
        key: 'purpose',
        head: t('columns.purpose'),
        cell: ({ purpose }) => (
          <Hint text={t(`purposeHints.${purpose}`)} className="explained font-medium whitespace-nowrap">
            {t(`purposes.${purpose}`)}
          </Hint>
        ),
      },
      ...(isOne ? singleClusterColumns(t) : clusters.map(clusterColumn)),
    ],
    [t, clusters, isOne],
  );
  return (
    <Panel
      flush
      title={t('requests')}
      {...(isOne ? { hint: t('requestsNote') } : { note: t('requestsNoteMany') })}
    >
      <Table label={t('requests')} columns={columns} rows={rows} rowKey={({ purpose }) => purpose} />
    </Panel>
  );
}

type Translate = ReturnType<typeof useTranslations<'console'>>;

function singleClusterColumns(t: Translate): Column<PurposeRow>[] {
  return [
    {
      key: 'rate',
      numeric: true,
      head: t('columns.perSecond'),
      cell: ({ costs }) => <Num measure value={costs[0]!.perSecond} />,
    },
    {
      key: 'total',
      numeric: true,
      head: t('columns.total'),
      cell: ({ costs }) => <Num value={costs[0]!.total} />,
    },
  ];
}

/** With several clusters, each gets a single column so that they fit side by side. */
function clusterColumn(
  { id, label }: ConsoleResponse['clusters'][number],
  index: number,
): Column<PurposeRow> {
  return {
    key: id,
    numeric: true,
    head: (
      <span title={label} className="inline-block max-w-32 truncate align-middle">
        {label}
      </span>
    ),
    cell: ({ costs }) => (
      <>
        <Num measure value={costs[index]!.perSecond} />
        <span className="text-ink-3">
          {' / '}
          <Num value={costs[index]!.total} />
        </span>
      </>
    ),
  };
}
