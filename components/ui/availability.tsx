'use client';

import { useTranslations } from 'use-intl';
import type { AvailabilityFigure } from '@/lib/api/availability';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { formatDuration, formatNumber } from '@/lib/base/format';
import { useDisplay } from './display';
import { Unknown } from './values';

/** Rounds down, so that only a cluster without downtime has 100 %. */
export function percentOf(ratio: number, locale: string): string {
  const digits = ratio >= 0.9999 ? 3 : 2;
  // The small term keeps 0.29 from becoming 28.99.
  const steps = Math.floor(ratio * 10 ** (digits + 2) + (ratio > 0.9999 ? 0 : 1e-9));
  return formatNumber(steps / 10 ** digits, locale, digits);
}

/** With less observed time, the text must not speak of the whole week. */
const wholeWeekMs = 6.9 * dayMs;

/** Returns the values for the messages about a figure, or null if nothing was observed. */
export function useAvailabilityValues(figure: AvailabilityFigure | undefined) {
  const { locale } = useDisplay();
  if (figure === undefined || figure.ratio === null || figure.observedMs < 1_000) return null;
  const { observedMs } = figure;
  return {
    percent: percentOf(figure.ratio, locale),
    whole: observedMs >= wholeWeekMs ? 'yes' : 'no',
    observed: formatDuration(
      observedMs < minuteMs ? observedMs : observedMs - (observedMs % minuteMs),
      locale,
    ),
    down: formatDuration(figure.downMs, locale),
  };
}

/** The figure for a table cell. */
export function AvailabilityValue({ figure }: { readonly figure: AvailabilityFigure | undefined }) {
  const t = useTranslations('fleet');
  const values = useAvailabilityValues(figure);
  if (values === null) return <Unknown />;
  return (
    <span className="tnum whitespace-nowrap" title={t('downtime', values)}>
      {t('percent', values)}
    </span>
  );
}
