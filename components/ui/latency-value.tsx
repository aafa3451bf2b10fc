'use client';

import { useTranslations } from 'use-intl';
import type { LatencyFigure, ProbeMode } from '@/lib/api/latency';
import type { MemberView } from '@/lib/api/overview';
import { clockOf, formatDuration, formatMeasure } from '@/lib/base/format';
import type { LatencyKind, LatencyPoint, ShownLatency } from './current-latency';
import { useDisplay } from './display';
import { Hint } from './hint';
import { Unknown } from './values';

export type UnmeasuredReason = 'notServing' | 'probeOff' | 'probeFails' | 'notRecently';

export function unmeasuredReason(
  probes: ProbeMode | undefined,
  members: readonly Pick<MemberView, 'role' | 'latency'>[],
): UnmeasuredReason {
  const serving = members.filter(({ role }) => role !== 'down' && role !== 'looking');
  if (serving.length === 0) return 'notServing';
  if (probes === 'off') return 'probeOff';
  return serving.some(({ latency }) => latency?.probeFault) ? 'probeFails' : 'notRecently';
}

/** Words a figure: its number, and its source and period. */
export function useLatencyTexts() {
  const t = useTranslations('currentLatency');
  const { locale, zone } = useDisplay();
  const periodOf = ({ from, to }: LatencyFigure) =>
    formatDuration(Math.round((to - from) / 1000) * 1000, locale);
  const timeOf = (at: number) => clockOf(zone)(at).slice(-'00:00:00'.length);
  return {
    number: ({ ms, source, atLeast = false }: LatencyPoint & { readonly atLeast?: boolean }): string => {
      if (atLeast) return `≥ ${formatMeasure(ms, locale)}`;
      // Members count whole milliseconds, and a probe can be as fast as the round trip. Neither takes no time.
      if (ms === 0 && source === 'member') return '< 1';
      return ms < 0.1 ? `< ${formatMeasure(0.1, locale)}` : formatMeasure(ms, locale);
    },
    full: (kind: LatencyKind, figure: LatencyFigure): string => {
      const time = timeOf(figure.to);
      if (figure.source === 'member')
        return t('full.member', { kind, time, count: figure.count, period: periodOf(figure) });
      return t(figure.atLeast ? 'full.pending' : 'full.probe', { kind, time });
    },
    /** Takes the place of `full` for a figure that is a point of a chart. */
    point: (kind: LatencyKind, { at, source }: LatencyPoint & { readonly at: number }): string =>
      t(`point.${source}`, { kind, time: timeOf(at) }),
  };
}

interface LatencyValueProps extends ShownLatency {
  readonly reason: UnmeasuredReason;
  /** Leaves out the tab stop, for a long table whose header names the source. */
  readonly isPlain?: boolean;
}

/** A figure in a table, with its source on demand. A sync is always named, because it is not a write. */
export function LatencyValue({ kind, figure, lacksWrites, reason, isPlain = false }: LatencyValueProps) {
  const t = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  const source =
    figure === null ? t(`unmeasured.${lacksWrites ? 'noWrites' : reason}`) : texts.full(kind, figure);
  const value =
    figure === null ? (
      <Unknown reason={source} />
    ) : (
      <>
        {kind === 'sync' && <span className="text-xs text-ink-3">{t('syncMark')} </span>}
        {t('millis', { value: texts.number(figure) })}
      </>
    );
  return isPlain ? (
    <span title={source}>{value}</span>
  ) : (
    <Hint text={source} className="min-h-6 min-w-6">
      {value}
    </Hint>
  );
}
