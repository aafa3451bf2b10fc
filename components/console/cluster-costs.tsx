'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatMeasure } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Num, Unknown } from '@/components/ui/values';
import type { ConsoleResponse } from '@/lib/api/console';

type Cost = ConsoleResponse['clusters'][number];

export interface ClusterCostsProps {
  readonly report: ConsoleResponse;
}

/** Shows the load that the console puts on each cluster, next to its limits. */
export function ClusterCosts({ report }: ClusterCostsProps) {
  const t = useTranslations('console');
  const session = useTranslations('frame.live.states');
  const { limits, clusters } = report;
  const columns = useMemo((): readonly Column<Cost>[] => {
    const count = (key: string, value: (cost: Cost) => number, max?: number): Column<Cost> => ({
      key,
      numeric: true,
      head: t(`columns.${key}` as 'columns.watches'),
      cell: (cost) => (
        <>
          <Num value={value(cost)} />
          {max !== undefined && (
            <span className="text-ink-3">
              {' / '}
              <Num value={max} />
            </span>
          )}
        </>
      ),
    });
    return [
      { key: 'cluster', head: t('columns.cluster'), cell: ({ label }) => label },
      { key: 'session', head: t('columns.session'), cell: (cost) => session(cost.session) },
      count('sessions', (cost) => cost.sessions, 1),
      count('probeSessions', (cost) => cost.probeSessions),
      count('watches', (cost) => cost.watches, limits.watches),
      count('browsers', (cost) => cost.browsers),
      count('streams', (cost) => cost.streams, limits.streams),
      {
        key: 'perSecond',
        head: t('columns.perSecond'),
        numeric: true,
        cell: ({ requests }) => <Num measure value={requests.reduce((sum, one) => sum + one.perSecond, 0)} />,
      },
      {
        key: 'probe',
        head: t('columns.probe'),
        numeric: true,
        cell: ({ probeMs }) => (probeMs === null ? <Unknown /> : <Millis value={probeMs} />),
      },
      {
        key: 'sampled',
        head: t('columns.sampled'),
        numeric: true,
        cell: ({ sampledAt }) => (sampledAt === null ? <Unknown /> : <Time at={sampledAt} hasAge />),
      },
    ];
  }, [t, session, limits]);
  return (
    <Panel flush title={t('clusters')} hint={t('sessionsNote')}>
      <Table label={t('clusters')} columns={columns} rows={clusters} rowKey={({ id }) => id} />

      {clusters.map(
        ({ id, label, tunnel }) =>
          tunnel !== null && (
            <p key={id} className="border-t border-line px-3 py-2 text-xs wrap-anywhere text-ink-2">
              {t(tunnel.works ? 'tunnel' : 'tunnelFails', {
                cluster: label,
                hops: tunnel.hops.join(' → '),
                channels: String(tunnel.channels),
              })}
            </p>
          ),
      )}
      {report.omitsClusters === true && (
        <p className="border-t border-line px-3 py-2 text-xs text-ink-2">
          {t('someClusters', { count: clusters.length })}
        </p>
      )}
    </Panel>
  );
}

function Millis({ value }: { readonly value: number }) {
  const t = useTranslations('console');
  const { locale } = useDisplay();
  return <span className="whitespace-nowrap">{t('millis', { value: formatMeasure(value, locale) })}</span>;
}
