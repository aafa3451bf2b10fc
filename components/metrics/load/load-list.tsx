'use client';

import { TriangleAlert } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { CopyLine } from '@/components/ui/values';
import type { LoadGap, LoadRate, LoadSpan } from '@/lib/api/load';
import { formatDuration, formatMeasure, formatNumber } from '@/lib/base/format';
import type { TimeRange } from '../chart-data';
import { usePeriodText } from './use-period-text';

export interface LoadRow {
  readonly key: string;
  readonly name: ReactNode;
  readonly detail?: ReactNode;
  /** One for each column, or one for all of them together. */
  readonly rates: readonly number[];
  readonly share: number;
}

interface LoadListProps {
  readonly title: string;
  readonly isWide?: boolean;
  readonly selected: TimeRange;
  readonly period: LoadSpan | null;
  /** The headings of the name and of the rates. */
  readonly heads: readonly string[];
  readonly rows: readonly LoadRow[];
  /** The requests without a row, by their label. */
  readonly rest: readonly (readonly [label: string, rate: LoadRate | null])[];
  /** Shown if there are no rows. */
  readonly empty: ReactNode;
  readonly source: string;
  /** Warnings. */
  readonly children?: ReactNode;
}

const shortRows = 5;
/** Readings are not taken exactly at the times of a chart. */
const slackMs = 2_000;
/** The newest period ends with a sample, so a little is always missing. */
const missingMs = 15_000;

/** A ranking with its period, its source, and what is missing from it. */
export function LoadList(props: LoadListProps) {
  const { title, isWide = false, selected, period, heads, rows, rest, empty, source, children } = props;
  const t = useTranslations('load');
  const [isLong, setIsLong] = useState(false);
  const remainders = rest.flatMap(([label, rate]): LoadRow[] => {
    if (rate === null || rate.perSecond === 0) return [];
    const name = <span className="text-ink-2">{label}</span>;
    return [{ key: ` ${label}`, name, rates: [rate.perSecond], share: rate.share }];
  });
  const shown = [...(isLong ? rows : rows.slice(0, shortRows)), ...remainders];
  return (
    <div
      role="group"
      aria-label={title}
      className={cx('flex min-w-0 flex-col gap-1.5 px-3 py-2', isWide ? 'lg:flex-3' : 'lg:flex-2')}
    >
      <div className="flex flex-wrap items-baseline gap-x-2">
        <h3 className="text-sm">{title}</h3>
        {period !== null && <Period period={period} selected={selected} />}
      </div>
      {shown.length === 0 ? (
        <div className="text-xs text-ink-2">{empty}</div>
      ) : (
        <Ranking heads={heads} rows={shown} />
      )}
      {rows.length > shortRows && (
        <button type="button" className="link min-h-6 self-start text-xs" onClick={() => setIsLong(!isLong)}>
          {isLong ? t('showFewer') : t('showAll', { count: rows.length - shortRows })}
        </button>
      )}
      {children}
      {period !== null && <p className="text-xs text-ink-3">{source}</p>}
    </div>
  );
}

function Period({ period, selected }: { readonly period: LoadSpan; readonly selected: TimeRange }) {
  const t = useTranslations('load');
  const { locale } = useDisplay();
  const { from, to, knownMs } = period;
  const times = usePeriodText()(period);
  const isWider = from < selected.from - slackMs || to > selected.to + slackMs;
  const isShorter = from > selected.from + missingMs || to < selected.to - missingMs;
  const text = isShorter || isWider ? t(isShorter ? 'shorter' : 'wider', { period: times }) : times;
  const isPartial = knownMs < to - from - slackMs;
  return (
    <span className="tnum text-xs text-ink-3">
      {isPartial ? t('partly', { period: text, span: formatDuration(knownMs, locale) }) : text}
    </span>
  );
}

function Ranking({ heads, rows }: Pick<LoadListProps, 'heads' | 'rows'>) {
  const t = useTranslations('load');
  const { locale } = useDisplay();
  return (
    <table className="w-full text-sm">
      <thead>
        <tr className="text-xs whitespace-nowrap text-ink-2">
          {[...heads, t('share')].map((head, index) => (
            <th
              key={head}
              scope="col"
              className={index === 0 ? 'text-left font-medium' : 'pl-3 text-right font-medium'}
            >
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ key, name, detail, rates, share }) => (
          <tr key={key} className="border-t border-line">
            <th scope="row" className="w-full max-w-0 py-0.5 text-left font-normal">
              <div className="flex flex-wrap items-center gap-x-3">
                <div className="flex min-h-6 min-w-0 items-center">{name}</div>
                {detail !== undefined && <div className="min-w-0 text-xs text-ink-3">{detail}</div>}
              </div>
            </th>
            {rates.map((rate, index) => (
              <td key={index} colSpan={heads.length - rates.length} className="tnum pl-3 text-right">
                {formatMeasure(rate, locale)}
              </td>
            ))}
            <td className="tnum pl-3 text-right whitespace-nowrap">
              {share < 0.005 ? '< 1' : formatNumber(share * 100, locale)} %
              <div aria-hidden className="ml-auto h-0.5 w-12 bg-line">
                <div className="ml-auto h-full bg-accent" style={{ width: `${share * 100}%` }} />
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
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
  readonly textOf: (reason: LoadGap['reason'], members: string) => string;
}

/** Says what the members could not report, and which line of their configuration changes that. */
export function Gaps({ gaps, textOf }: GapsProps) {
  const t = useTranslations('load');
  const common = useTranslations('common');
  return gaps.map(({ reason, members, enableWith }) => (
    <Warning key={reason}>
      <p title={members.join(', ')}>
        {textOf(reason, t('members', { first: members[0] ?? '', more: Math.max(0, members.length - 1) }))}
      </p>
      {enableWith !== null && (
        <>
          <p>{common('readingNotes.enable')}</p>
          <CopyLine line={enableWith} what={common('configLine')} />
        </>
      )}
    </Warning>
  ));
}
