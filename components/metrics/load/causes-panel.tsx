'use client';

import { X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { useMemberNames } from '@/components/ui/member-names';
import { Skeleton } from '@/components/ui/panel';
import { formatDuration, formatList, formatMeasure } from '@/lib/base/format';
import type { TimeRange } from '../chart-data';
import type { SpecChartProps } from '../spec-chart';
import { isElection } from '../summary-data';
import { useTimelineEntryText } from '../timeline/use-entry-text';
import { valueText } from '../value-axis';
import { findingIn } from './finding';
import { selectionOf } from './selection';
import { usePeriodText } from './use-period-text';

const LoadLists = lazyComponent(
  () => import('./load-lists').then((module) => module.LoadLists),
  () => <Skeleton className="h-40" />,
);

/** Explains a selection. It has a column beside the charts, and on a narrow screen it follows its chart. */
export function CausesPanel({
  onWhatChanged,
  ...props
}: SpecChartProps & { readonly onWhatChanged: () => void }) {
  const {
    metrics,
    view: { cluster, state },
  } = props;
  const t = useTranslations('load');
  const words = useTranslations('metrics');
  const periodText = usePeriodText();
  const panel = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLElement>(null);
  const selection = selectionOf(state, metrics);
  const period = { from: selection.from ?? metrics.from, to: selection.to ?? metrics.to };
  useEffect(() => void heading.current?.scrollIntoView({ block: 'nearest' }), []);
  // These buttons remove themselves, so the focus returns to the chart.
  const leave = (action: () => void) => {
    panel.current?.previousElementSibling
      ?.querySelector<SVGElement>('[role=application]')
      ?.focus({ preventScroll: true });
    action();
  };
  return (
    <div ref={panel} className="inset-y-0 right-0 col-span-full min-w-0 @3xl:absolute @3xl:w-72">
      <section
        aria-label={t('title')}
        className="top-11 flex flex-col gap-3 rounded-base border border-line bg-surface p-3 pt-2 @3xl:sticky @3xl:z-20 @3xl:max-h-[calc(100dvh-7.5rem)] @3xl:overflow-y-auto"
      >
        <header ref={heading} className="scroll-mt-0! scroll-mb-[25dvh]">
          <div className="-mr-2 flex items-center justify-between">
            <h3 className="tnum text-sm">{periodText(period)}</h3>
            <IconButton icon={X} label={t('close')} onClick={() => leave(state.closeCauses)} />
          </div>
          <p role="status" className="wrap-anywhere">
            <Finding
              {...props}
              period={selection.point === undefined ? period : { from: selection.point, to: selection.point }}
            />
          </p>
        </header>
        <LoadLists cluster={cluster} selection={selection} />
        <div className="flex flex-wrap gap-1.5">
          {selection.kind === 'span' && (
            <Button onClick={() => leave(state.zoomToSelection)}>{words('zoom.in')}</Button>
          )}
          <Button onClick={onWhatChanged}>{words('changed.title')}</Button>
        </div>
      </section>
    </div>
  );
}

const b = (text: ReactNode) => <b className="inline-block font-semibold">{text}</b>;

type FindingProps = SpecChartProps & { readonly period: TimeRange };

/** Names an outage or an election in the period first, because no client in the lists below explains those. */
function Finding(props: FindingProps) {
  const describe = useTimelineEntryText();
  const t = useTranslations('metrics.finding');
  const {
    view,
    period: { from, to },
  } = props;
  const outage = view.stalls.find((band) => band.outage && band.from <= to && band.to >= from)?.outage;
  const election = view.events.find((one) => isElection(one) && one.at >= from && one.at <= to);
  return (
    <>
      {outage !== undefined && <b className="mb-1 block font-semibold">{t(outage)} </b>}
      {election !== undefined && (
        <span className="mb-1 block">
          <b className="block font-semibold">{describe(election).what}</b> {describe(election).detail}{' '}
        </span>
      )}
      <ChartFinding {...props} />
    </>
  );
}

function ChartFinding({ spec, metrics, period }: FindingProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { nameOf } = useMemberNames();
  const finding = findingIn(metrics, spec, period);
  if (finding === null) return t('keys.noValues');
  if (finding.kind === 'stall') {
    const members = formatList(finding.members.map(nameOf), locale);
    return t.rich('finding.stall', { b, members, span: formatDuration(finding.ms, locale) });
  }
  const { member, value, factor } = finding;
  return t.rich(factor === null ? 'finding.peak' : 'finding.spike', {
    b,
    chart: t(`charts.${spec.id}`),
    member: nameOf(member),
    value: valueText(value, spec, locale),
    factor: formatMeasure(Math.round(factor ?? 0), locale),
  });
}
