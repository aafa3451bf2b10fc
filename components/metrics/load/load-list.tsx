'use client';

import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { useMemberNames } from '@/components/ui/member-names';
import { CopyLine } from '@/components/ui/values';
import type { LoadGap, LoadRate, LoadSpan } from '@/lib/api/load';
import { formatDuration, formatList, formatMeasure, formatNumber } from '@/lib/base/format';
import type { TimeRange } from '../chart-data';
import { usePeriodText } from './use-period-text';

export interface LoadRow extends LoadRate {
  readonly key: string;
  readonly name: ReactNode;
  readonly detail?: ReactNode;
}

interface LoadListProps {
  readonly title: string;
  /** Shows all rows, with their details. */
  readonly isDetailed: boolean;
  readonly selected: TimeRange;
  readonly period: LoadSpan | null;
  readonly rows: readonly LoadRow[];
  /** The requests without a row, by their label. */
  readonly rest: readonly (readonly [label: string, rate: LoadRate | null])[];
  /** Shown if there are no rows. */
  readonly empty: ReactNode;
  readonly source: string;
  /** Warnings. */
  readonly children?: ReactNode;
}

const shortRows = 3;
/** A short list also shows the remaining requests if they have at least this share. */
const notableShare = 0.25;
/** Readings are not taken exactly at the times of a chart. */
const slackMs = 2_000;
/** The figures end at the last sample, so a difference of up to this from the selection is normal. */
const missingMs = 15_000;

/** A ranking with what is missing from it. Its period and source are in a hint. */
export function LoadList(props: LoadListProps) {
  const { title, isDetailed, selected, period, rows, rest, empty, source, children } = props;
  const t = useTranslations('load');
  const { locale } = useDisplay();
  const periodText = usePeriodText();
  const remainders = rest.flatMap(([label, rate]): LoadRow[] =>
    rate !== null && rate.perSecond > 0 && (isDetailed || rate.share >= notableShare)
      ? [{ key: ` ${label}`, name: <span className="text-ink-2">{label}</span>, ...rate }]
      : [],
  );
  const shown = [...(isDetailed ? rows : rows.slice(0, shortRows)), ...remainders];
  return (
    <div role="group" aria-label={title} className="flex flex-col gap-1">
      <div className="flex flex-wrap items-center text-xs text-ink-2">
        <h4 className="font-medium">{title}</h4>
        {period !== null && (
          <Hint about={title} text={`${t('scope', { period: periodText(period) })}\n${source}`} />
        )}
        {period !== null && <Coverage period={period} selected={selected} />}
      </div>
      {shown.length === 0 && <div className="text-xs text-ink-2">{empty}</div>}
      <ul className="flex flex-col gap-1 empty:hidden">
        {shown.map(({ key, name, detail, perSecond, share }) => (
          <li key={key}>
            <div className="tnum flex min-h-6 items-center gap-2 whitespace-nowrap">
              <div className="flex min-w-0 grow">{name}</div>
              <span className="text-xs text-ink-3">{formatMeasure(perSecond, locale)}/s</span>
              <span className="min-w-9 shrink-0 text-right">
                {share < 0.005 ? '< 1' : formatNumber(share * 100, locale)} %
              </span>
            </div>
            <div aria-hidden className="h-1 rounded-full bg-accent-soft">
              <div className="h-full rounded-full bg-accent" style={{ width: `${share * 100}%` }} />
            </div>
            {isDetailed && <div className="py-1 text-xs text-ink-3 empty:hidden">{detail}</div>}
          </li>
        ))}
      </ul>
      {children}
    </div>
  );
}

/** Says so if the figures cover much less or much more than the selection. */
function Coverage({ period, selected }: { readonly period: LoadSpan; readonly selected: TimeRange }) {
  const t = useTranslations('load');
  const { locale } = useDisplay();
  const { from, to, knownMs } = period;
  const isPartial =
    from > selected.from + missingMs || to < selected.to - missingMs || knownMs < to - from - slackMs;
  if (!isPartial && from >= selected.from - missingMs && to <= selected.to + missingMs) return null;
  return (
    <span className={isPartial ? 'ml-auto text-warn-text' : 'ml-auto text-ink-3'}>
      {t(!isPartial ? 'wider' : knownMs < selected.to - selected.from ? 'partly' : 'gaps', {
        span: formatDuration(knownMs, locale),
      })}
    </span>
  );
}

export function Warning({ children }: { readonly children: ReactNode }) {
  return (
    <div className="flex items-start gap-1.5 rounded-base bg-warn-soft px-2 py-1 text-xs">
      <TriangleAlert aria-hidden size={13} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0">{children}</div>
    </div>
  );
}

interface GapsProps {
  readonly gaps: readonly LoadGap[];
  readonly isDetailed: boolean;
  readonly textOf: (reason: LoadGap['reason'], members: string) => string;
}

/** Says what the members could not report, and which line of their configuration changes that. */
export function Gaps({ gaps, isDetailed, textOf }: GapsProps) {
  const { locale } = useDisplay();
  const { nameOf } = useMemberNames();
  const common = useTranslations('common');
  return gaps.map(({ reason, members, enableWith }) => (
    <Warning key={reason}>
      <p>{textOf(reason, formatList(members.map(nameOf), locale))}</p>
      {isDetailed && enableWith !== null && (
        <>
          <p>{common('readingNotes.enable')}</p>
          <CopyLine line={enableWith} what={common('configLine')} />
        </>
      )}
    </Warning>
  ));
}
