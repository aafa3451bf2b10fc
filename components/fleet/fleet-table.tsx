'use client';

import { Lock } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { AvailabilityValue } from '@/components/ui/availability';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { labelTexts } from '@/components/ui/cluster-options';
import { StateIcon } from '@/components/ui/cluster-state';
import { latencySlots, shownLatency } from '@/components/ui/current-latency';
import { useDisplay } from '@/components/ui/display';
import { LatencyValue, type UnmeasuredReason } from '@/components/ui/latency-value';
import { Link } from '@/components/ui/link';
import { memberNamesOf } from '@/components/ui/member-names';
import { sortRows, type Sort } from '@/components/ui/sort';
import { Table, type Column } from '@/components/ui/table';
import { Bytes, Num, Unknown } from '@/components/ui/values';
import { pagePaths } from '@/lib/queries/paths';
import type { FleetRow } from './fleet-rows';
import { FleetStatus } from './fleet-status';

export interface FleetTableProps {
  /** Worst first. */
  readonly rows: readonly FleetRow[];
  readonly hasLabels: boolean;
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
}

/** Rows differ in height and the browser's search should find them, so long lists are paged instead of virtualized. */
const pageRows = 500;

export const FleetTable = memo(function FleetTable({ rows, hasLabels, sort, onSort }: FleetTableProps) {
  const t = useTranslations('fleet');
  const latencyText = useTranslations('currentLatency');
  const { locale } = useDisplay();
  const [limit, setLimit] = useState(pageRows);
  const columns = useMemo(
    () => [
      ...nameColumns(t),
      ...latencyColumns(t, latencyText),
      ...figureColumns(t),
      ...(hasLabels ? [labelColumn(t)] : []),
    ],
    [t, latencyText, hasLabels],
  );
  const sortKey = columns.find(({ key }) => key === sort?.column)?.sortKey;
  const ordered =
    sort === null || sortKey === undefined ? rows : sortRows(rows, sortKey, sort.descending, locale);
  return (
    <section className="flex min-h-0 flex-col overflow-clip rounded-base border border-line bg-surface">
      <Table
        label={t('clusters')}
        columns={columns}
        rows={ordered.slice(0, limit)}
        rowKey={({ id }) => id}
        sort={sort}
        onSort={onSort}
      />
      {rows.length > limit && (
        <p className="flex items-center justify-between gap-2 border-t border-line px-3 py-1.5 text-xs text-ink-2">
          {t('firstRows', { shown: limit, count: rows.length })}
          <Button onClick={() => setLimit(limit + pageRows)}>{t('showMore')}</Button>
        </p>
      )}
    </section>
  );
});

type Texts = ReturnType<typeof useTranslations<'fleet'>>;

const Name = memo(function Name(
  row: Pick<FleetRow, 'id' | 'label' | 'state' | 'production' | 'refusesChanges'>,
) {
  const t = useTranslations();
  return (
    <span className="flex gap-2">
      <span className="flex h-5 items-center" title={t(`fleet.states.${row.state}`)}>
        <StateIcon state={row.state} />
      </span>
      <span className="flex min-w-0 flex-wrap items-center gap-x-2 gap-y-0.5">
        <Link
          href={pagePaths.overview(row.id)}
          className="link leading-5 font-medium wrap-anywhere sm:wrap-break-word"
        >
          {row.label}
        </Link>
        {row.production && <Badge>{t('frame.cluster.production')}</Badge>}
        {row.refusesChanges === 'readOnly' && <Badge icon={Lock}>{t('frame.cluster.readOnly')}</Badge>}
      </span>
    </span>
  );
});

const nameColumns = (t: Texts): Column<FleetRow>[] => [
  {
    key: 'name',
    head: t('columns.cluster'),
    className: 'sm:w-[20%] sm:max-w-96 sm:min-w-48',
    sortKey: ({ label }) => label,
    cell: (row) => (
      <Name
        id={row.id}
        label={row.label}
        state={row.state}
        production={row.production}
        refusesChanges={row.refusesChanges}
      />
    ),
  },
  {
    key: 'status',
    head: t('columns.status'),
    className: 'sm:w-[34%] sm:min-w-56',
    cell: (row) => <FleetStatus row={row} />,
  },
];

function unmeasuredReasonOf({ health, probes }: FleetRow): UnmeasuredReason {
  if (health?.serving === 0) return 'notServing';
  return probes === 'off' ? 'probeOff' : 'notRecently';
}

const latencyColumns = (t: Texts, latencyText: ReturnType<typeof useTranslations<'currentLatency'>>) =>
  latencySlots.map((slot): Column<FleetRow> => ({
    // Existing links sort by `latency`.
    key: slot === 'write' ? 'latency' : slot,
    head: latencyText(`columns.${slot}`),
    hint: t('latencyHint'),
    phoneHead: latencyText(`kinds.${slot}`),
    numeric: true,
    sortKey: ({ health }) => shownLatency(health?.latency, slot).figure?.ms ?? null,
    cell: (row) => (
      <LatencyValue isPlain {...shownLatency(row.health?.latency, slot)} reason={unmeasuredReasonOf(row)} />
    ),
  }));

const figureColumns = (t: Texts): Column<FleetRow>[] => [
  {
    key: 'availability',
    head: t('columns.availability'),
    hint: t('availabilityHint'),
    numeric: true,
    sortKey: ({ health }) => health?.availability?.ratio ?? null,
    cell: ({ health }) => <AvailabilityValue figure={health?.availability} />,
  },
  {
    key: 'members',
    head: t('columns.members'),
    phone: 'aside',
    className: 'tnum whitespace-nowrap max-sm:self-start max-sm:text-xs max-sm:leading-5',
    sortKey: ({ members }) => members.length,
    cell: ({ health }) =>
      health === null ? (
        <Unknown />
      ) : health.isShared === true ? (
        <span className="text-ink-2">{t('shared')}</span>
      ) : (
        <>
          {t(health.isUpLowerBound ? 'upAtLeast' : 'up', {
            up: health.up ?? health.serving,
            members: health.members,
          })}
          {health.unlistedVoters > 0 && (
            <span className="block text-xs text-ink-2">
              {t('unlisted', { count: health.unlistedVoters })}
            </span>
          )}
        </>
      ),
  },
  {
    key: 'version',
    head: t('columns.version'),
    phone: 'labelled',
    className: 'tnum',
    sortKey: ({ health }) => health?.versions[0] ?? null,
    cell: ({ health }) =>
      health?.versions.length ? (
        health.versions.map((version) => (
          <span key={version} className="block whitespace-nowrap">
            {version}{' '}
          </span>
        ))
      ) : (
        <Unknown />
      ),
  },
  {
    key: 'leader',
    head: t('columns.leader'),
    phone: 'labelled',
    cell: ({ health, shortNames }) =>
      health?.leader ? (
        <span title={health.leader} className="whitespace-nowrap">
          {memberNamesOf(shortNames).nameOf(health.leader)}
        </span>
      ) : (
        <Unknown />
      ),
  },
  {
    key: 'znodes',
    head: t('columns.znodes'),
    numeric: true,
    sortKey: ({ health }) => health?.znodes ?? null,
    cell: ({ health }) => <Num value={health?.znodes ?? null} />,
  },
  {
    key: 'size',
    head: t('columns.size'),
    numeric: true,
    sortKey: ({ health }) => health?.dataBytes ?? null,
    cell: ({ health }) =>
      health === null || health.dataBytes === null ? <Unknown /> : <Bytes value={health.dataBytes} />,
  },
];

const labelColumn = (t: Texts): Column<FleetRow> => ({
  key: 'labels',
  head: t('columns.labels'),
  className: 'sm:w-[18%] sm:min-w-36',
  cell: (row) => {
    const text = labelTexts(row).join(', ');
    return text === '' ? null : <span className="block py-0.5 text-xs wrap-anywhere text-ink-2">{text}</span>;
  },
});
