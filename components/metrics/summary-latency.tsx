'use client';

import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import {
  latencySlots,
  shownLatency,
  type LatencyKind,
  type LatencyPoint,
} from '@/components/ui/current-latency';
import { unmeasuredReason, useLatencyTexts } from '@/components/ui/latency-value';
import { Link } from '@/components/ui/link';
import { Popover } from '@/components/ui/popover';
import type { MetricsResponse } from '@/lib/api/metrics';
import { slowestLatency } from '@/lib/base/slowest-latency';
import { useCluster } from '@/lib/queries/clusters';
import { pointIndex } from './chart-data';
import { latencyColors, slowestPoints, type MemberState } from './summary-data';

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
  readonly value: LatencyPoint | null;
  readonly source: string;
  readonly description?: string;
}

/** The slowest member's reads on the left and its writes on the right, whatever was measured. */
export function LatencyFigures({ cluster, states, metrics, at, href }: LatencyFiguresProps) {
  const t = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  const view = useCluster(cluster);
  const latency = slowestLatency(states.map((state) => state.latency));
  const none = { value: null, source: t('tile.none') };
  const current = latencySlots.map((slot): Figure => {
    const { kind, figure } = shownLatency(latency, slot);
    if (figure === null)
      return { ...none, kind, description: t(`unmeasured.${unmeasuredReason(view?.probes, states)}`) };
    return {
      kind,
      value: figure,
      source: t(`tile.${figure.source}`, { period: texts.period(figure) }),
      description: texts.full(kind, figure) + texts.syncNote(kind),
    };
  });
  const pointed = (kind: LatencyKind, time: number): Figure | null => {
    const point = slowestPoints(metrics.members, kind)[pointIndex(metrics.times, time) ?? -1] ?? null;
    return point && { kind, value: point, source: t(`tile.${point.source}Point`) };
  };
  const figures: Figure[] =
    at === null
      ? current
      : [
          pointed('read', at) ?? { ...none, kind: 'read' },
          pointed('write', at) ?? pointed('sync', at) ?? { ...none, kind: 'write' },
        ];
  return (
    <div className="grid grid-cols-[minmax(max-content,2fr)_3fr] gap-x-2 text-xs whitespace-nowrap">
      {figures.map(({ kind, value, source, description }, index) => (
        <div key={index} className="min-w-0">
          <Link
            href={href}
            title={description}
            className="tnum flex h-7 items-baseline gap-1 hover:text-accent-text"
          >
            <LargeValue value={value} />{' '}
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

/** Long times are in seconds, so that both figures fit side by side. */
function LargeValue({ value }: Pick<Figure, 'value'>) {
  const texts = useLatencyTexts();
  if (value === null) return <span className="text-xl font-semibold">–</span>;
  const isLong = value.ms >= 1000;
  return (
    <>
      <span className="text-xl font-semibold">
        {texts.number(isLong ? { ...value, ms: value.ms / 1000 } : value)}
      </span>{' '}
      <span className="text-ink-2">{isLong ? 's' : 'ms'}</span>
    </>
  );
}
