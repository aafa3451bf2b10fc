'use client';

import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import {
  latencySlots,
  shownLatency,
  slowestLatency,
  type LatencyKind,
} from '@/components/ui/current-latency';
import { unmeasuredReason, useLatencyTexts } from '@/components/ui/latency-value';
import { Link } from '@/components/ui/link';
import { Popover } from '@/components/ui/popover';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useCluster } from '@/lib/queries/clusters';
import { pointIndex } from './chart-data';
import { latencyColors, slowestPoints, type MemberState } from './summary-data';
import { useMetricFormatter } from './use-metric-formatter';

interface LatencyFiguresProps {
  readonly cluster: string;
  readonly states: readonly MemberState[];
  readonly metrics: MetricsResponse;
  /** The time under the crosshair, or null for the current figures. */
  readonly at: number | null;
  readonly href: string;
}

interface Figure {
  readonly kind: LatencyKind;
  readonly number: string | null;
  readonly source: string;
  readonly description?: string;
}

/** The slowest member's reads on the left and its writes on the right, whatever was measured. */
export function LatencyFigures({ cluster, states, metrics, at, href }: LatencyFiguresProps) {
  const t = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  const formatValue = useMetricFormatter();
  const view = useCluster(cluster);
  const latency = slowestLatency(states.map((state) => state.latency));
  const none = { number: null, source: t('tile.none') };
  const current = latencySlots.map((slot): Figure => {
    const { kind, figure } = shownLatency(latency, slot);
    if (figure === null)
      return { ...none, kind, description: t(`unmeasured.${unmeasuredReason(view?.probes, states)}`) };
    return {
      kind,
      number: texts.number(figure),
      source: t(`tile.${figure.source}`, { period: texts.period(figure) }),
      description: texts.full(kind, figure) + texts.syncNote(kind),
    };
  });
  const pointed = (kind: LatencyKind, time: number): Figure | null => {
    const point = slowestPoints(metrics.members, kind)[pointIndex(metrics.times, time) ?? -1] ?? null;
    return (
      point && { kind, number: formatValue(point.ms, 'ms', 'bare'), source: t(`tile.${point.source}Point`) }
    );
  };
  const figures: Figure[] =
    at === null
      ? current
      : [
          pointed('read', at) ?? { ...none, kind: 'read' },
          pointed('write', at) ?? pointed('sync', at) ?? { ...none, kind: 'write' },
        ];
  return (
    <div className="grid grid-cols-[2fr_3fr] gap-x-2 text-xs whitespace-nowrap">
      {figures.map(({ kind, number, source, description }, index) => (
        <div key={index} className="min-w-0">
          <Link
            href={href}
            title={description}
            className="tnum flex h-7 items-baseline gap-1 hover:text-accent-text"
          >
            <span className="text-xl font-semibold">{number ?? '–'}</span>{' '}
            {number !== null && <span className="text-ink-2">ms </span>}
            <span className="font-medium" style={{ color: `var(--series-${latencyColors[kind]})` }}>
              {t(`kinds.${kind}`)}
            </span>
          </Link>
          <div className="flex gap-2 text-ink-3">
            <span className="truncate">{source}</span>
            {index > 0 && at === null && latency.write === null && lacksWriteProbe(view) && (
              <Popover
                title={t('advice.open')}
                trigger={
                  <button type="button" className="link">
                    {t('advice.open')}
                  </button>
                }
              >
                <p className="mb-2 text-ink-2 empty:hidden">{latency.sync !== null && t('syncInstead')}</p>
                <p>
                  <WriteProbeAdvice cluster={view} />
                </p>
              </Popover>
            )}
          </div>
        </div>
      ))}
    </div>
  );
}
