'use client';

import { ChartLine } from 'lucide-react';
import { useState, type JSXElementConstructor } from 'react';
import { useTranslations } from 'use-intl';
import { ChangeRow, ChangeRows } from '@/components/ui/change-row';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { Panel, Skeleton } from '@/components/ui/panel';
import { useReadableText } from '@/components/ui/readable-path';
import { CompactEmptyState, ErrorNote } from '@/components/ui/states';
import { VisibleText } from '@/components/ui/visible-text';
import type { MetricChangesResponse } from '@/lib/api/metric-changes';
import { consoleTime } from '@/lib/base/console-clock';
import { minuteMs } from '@/lib/base/duration';
import { formatDuration, formatTime } from '@/lib/base/format';
import { useMetricChanges } from '@/lib/queries/metric-changes';
import { useTimeline } from '@/lib/queries/timeline';
import { pageOfEntry } from '../timeline/entry-row';
import { useTimelineEntryText } from '../timeline/use-entry-text';
import { MetricRows } from './metric-rows';
import { periodOf, type WhatChangedDialogProps, type WhatChangedProps } from './period';

interface Lookback {
  readonly cluster: string;
  readonly from: number;
  readonly to: number;
}

interface BodyProps extends WhatChangedProps {
  /** Lists the changes of znodes. It is passed in, because it belongs to another feature. */
  readonly Changes: JSXElementConstructor<Lookback & { readonly limit: number }>;
}

const lookbackMs = 10 * minuteMs;
/** The console may learn of an event a little after its effect. */
const lagMs = 15_000;
const rowsMax = 5;

export function WhatChangedDialog({ open, onOpenChange, ...body }: WhatChangedDialogProps & BodyProps) {
  const t = useTranslations('metrics.changed');
  return (
    <Dialog open={open} onOpenChange={onOpenChange} size="large" title={t('title')}>
      <Body {...body} />
    </Dialog>
  );
}

function Body({ cluster, subject, Changes }: BodyProps) {
  const t = useTranslations('metrics.changed');
  const { zone } = useDisplay();
  const now = useNow();
  const [period] = useState(() => periodOf(subject, consoleTime(Date.now())));
  const { data, error, refetch } = useMetricChanges(cluster, period);
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-96" />
    ) : (
      <ErrorNote error={error} onRetry={() => void refetch()} />
    );
  const isProblem = 'kind' in subject;
  const onset = data.changes[0]?.at ?? (isProblem ? data.from : null);
  const lookback =
    onset === null
      ? { cluster, from: data.from, to: period.to ?? Math.ceil(data.to / minuteMs) * minuteMs }
      : { cluster, from: onset + lagMs - lookbackMs, to: onset + lagMs };
  const hint = onset === null ? t('inRange') : t('upTo', { time: formatTime(lookback.to, now, zone) });
  return (
    // It is focusable, so that the keyboard can scroll it while it has no link.
    <div tabIndex={0} role="group" aria-label={t('title')} className="flex flex-col gap-3 outline-none">
      <Metrics reply={data} />
      <Events {...lookback} hint={hint} />
      <Panel flush title={t('changes')} hint={hint}>
        <Changes {...lookback} limit={rowsMax} />
      </Panel>
    </div>
  );
}

function Metrics({ reply }: { readonly reply: MetricChangesResponse }) {
  const t = useTranslations('metrics.changed');
  const { locale, zone } = useDisplay();
  const now = useNow();
  const { from, baseline, compared, hasAllKeys, changes } = reply;
  if (baseline === null || compared === 0)
    return (
      <Panel flush title={t('metrics')}>
        <CompactEmptyState icon={ChartLine} title={t('noBaseline')}>
          {t('noBaselineNext')}
        </CompactEmptyState>
      </Panel>
    );
  const span = formatDuration(baseline.to - baseline.from, locale);
  const hint = t('compared', { count: compared, span, time: formatTime(baseline.to, now, zone) });
  return (
    <Panel flush title={t('metrics')} hint={hint}>
      {changes.length === 0 ? (
        <CompactEmptyState icon={ChartLine} title={t('calm')} />
      ) : (
        <MetricRows changes={changes} splitAt={baseline.to} />
      )}
      <p className="border-t border-line px-3 py-2 text-xs text-ink-2 empty:hidden">
        {baseline.to > from && `${t('lateBaseline')} `}
        {!hasAllKeys && ` ${t('storedOnly')}`}
      </p>
    </Panel>
  );
}

function Events({ cluster, from, to, hint }: Lookback & { readonly hint: string }) {
  const t = useTranslations('metrics.changed');
  const readableText = useReadableText();
  const textOf = useTimelineEntryText();
  const { data, error, refetch } = useTimeline(cluster, { range: '15m', from, to });
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-5" />
    ) : (
      <ErrorNote error={error} onRetry={() => void refetch()} />
    );
  // Changes have their own list, and events that began before the period are left out.
  const entries = data.entries.filter(({ kind, at }) => kind !== 'change' && at >= from).slice(0, rowsMax);
  if (entries.length === 0) return <p className="order-last text-xs text-ink-3">{t('noEvents')}</p>;
  return (
    <Panel flush title={t('events')} hint={hint}>
      <ChangeRows label={t('events')} items={entries} itemKey={(entry) => entries.indexOf(entry)}>
        {(entry) => {
          const { action, subject, detail, who } = textOf(entry);
          const wrapped = (
            <span className="block whitespace-normal wrap-anywhere">
              <VisibleText text={readableText(subject)} />
            </span>
          );
          const href = pageOfEntry(cluster, entry);
          return (
            <ChangeRow
              at={entry.at}
              action={action}
              href={href}
              subject={wrapped}
              detail={detail}
              who={who}
            />
          );
        }}
      </ChangeRows>
    </Panel>
  );
}
