'use client';

import { useTranslations } from 'use-intl';
import type { LatencyFigure, ProbeMode } from '@/lib/api/latency';
import type { MemberView } from '@/lib/api/overview';
import { clockOf, formatDuration, formatMeasure } from '@/lib/base/format';
import type { LatencyKind, LatencyPoint, ShownLatency } from './current-latency';
import { useDisplay } from './display';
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

/** Words a figure: its number, its source and period in brief, and both in full. */
export function useLatencyTexts() {
  const t = useTranslations('currentLatency');
  const { locale, zone } = useDisplay();
  const periodOf = ({ from, to }: LatencyFigure) =>
    formatDuration(Math.round((to - from) / 1000) * 1000, locale);
  return {
    number: ({ ms, source, atLeast = false }: LatencyPoint & { readonly atLeast?: boolean }): string => {
      if (atLeast) return `≥ ${formatMeasure(ms, locale)}`;
      // Members count whole milliseconds, and a probe can be as fast as the round trip. Neither takes no time.
      if (ms === 0 && source === 'member') return '< 1';
      return ms < 0.1 ? `< ${formatMeasure(0.1, locale)}` : formatMeasure(ms, locale);
    },
    period: periodOf,
    brief: (figure: LatencyFigure): string =>
      figure.source === 'probe' ? t('brief.probe') : t('brief.member', { period: periodOf(figure) }),
    full: (kind: LatencyKind, figure: LatencyFigure): string => {
      const time = clockOf(zone)(figure.to).slice(-'00:00:00'.length);
      if (figure.source === 'member')
        return t('full.member', { kind, time, count: figure.count, period: periodOf(figure) });
      return t(figure.atLeast ? 'full.pending' : 'full.probe', { kind, time });
    },
    /** Follows `full` for a sync that takes the place of a write. */
    syncNote: (kind: LatencyKind): string => (kind === 'sync' ? ` ${t('syncInstead')}` : ''),
  };
}

/** A figure in a table. Its source comes first, so that the numbers of a column stay aligned. */
export function LatencyValue({ kind, figure, reason }: ShownLatency & { readonly reason: UnmeasuredReason }) {
  const t = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  if (figure === null) return <Unknown reason={t(`unmeasured.${reason}`)} />;
  return (
    <span title={texts.full(kind, figure) + texts.syncNote(kind)} className="tnum whitespace-nowrap">
      <span className="text-xs text-ink-3">{kind === 'sync' ? t('brief.sync') : texts.brief(figure)}</span>{' '}
      <span className="inline-block sm:min-w-12">{t('millis', { value: texts.number(figure) })}</span>
    </span>
  );
}
