'use client';

import { useTranslations } from 'use-intl';
import { useAvailabilityValues } from '@/components/ui/availability';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { useMemberNames } from '@/components/ui/member-names';
import { Tooltip } from '@/components/ui/tooltip';
import type { AvailabilityView, EpisodeView, Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import { formatClock, formatDuration, formatList } from '@/lib/base/format';
import { groupBy } from '@/lib/base/group-by';
import { pagePaths } from '@/lib/queries/paths';
import { type MinuteRun, minuteRuns, type MinuteState, unknownMsOf } from './availability-minutes';

/** The heights differ, so that colour is not needed to read them. */
const minuteClass: Readonly<Record<MinuteState, string>> = {
  good: 'h-2.5 bg-good/45',
  warn: 'h-4 bg-warn',
  danger: 'h-6 bg-danger',
  unknown: 'h-1 bg-line-strong',
};
const gapClass = 'gap-px sm:gap-0.5';
/** The charts show this much before and after an episode. */
const contextMs = 2 * minuteMs;

interface StripProps {
  readonly cluster: string;
  readonly availability: AvailabilityView;
}

/** What clients experienced in each minute of the last hour, and the availability of the last seven days. */
export function AvailabilityStrip({ cluster, availability }: StripProps) {
  const t = useTranslations('overview.availability');
  const values = useAvailabilityValues(availability);
  const { locale } = useDisplay();
  const { lastHour } = availability;
  const unknownMs = Math.round(unknownMsOf(lastHour) / 1_000) * 1_000;
  return (
    <section aria-label={t('label')} className="px-3 pt-1 pb-2">
      <ol className={cx('grid grid-cols-60', gapClass)}>
        {minuteRuns(lastHour).map((run, index) => (
          // The start of the oldest run changes each minute, and its link must keep the focus.
          <li key={index === 0 ? 'oldest' : run.from} style={{ gridColumn: `span ${run.minutes.length}` }}>
            <Run cluster={cluster} run={run} now={lastHour.to} />
          </li>
        ))}
      </ol>
      <div className="mt-1 flex items-baseline justify-between gap-3 text-xs text-ink-2">
        <span className="whitespace-nowrap">{t('start')}</span>
        <span className="tnum flex flex-wrap justify-center gap-x-3 text-center">
          {values === null ? (
            <span>{t('none')}</span>
          ) : (
            <Tooltip content={t('method', values)} side="bottom">
              <span tabIndex={0} role="note" className="rounded-base">
                {t('figure', values)}
              </span>
            </Tooltip>
          )}
          {unknownMs > 0 && <span>{t('unknownFor', { length: formatDuration(unknownMs, locale) })}</span>}
        </span>
        <span className="whitespace-nowrap">{t('end')}</span>
      </div>
    </section>
  );
}

function useEpisodeTexts(): (episodes: readonly EpisodeView[]) => string[] {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.availability');
  const { locale } = useDisplay();
  return (episodes) => {
    const shared = episodes.filter(
      ({ isOutage, kind, member }) => isOutage || (kind === 'unanswered' && member === null),
    );
    // An outage or a silence stands for what each member showed of it.
    const isPart = (one: EpisodeView) =>
      one.member !== null &&
      (one.kind === 'stall' || one.kind === 'unanswered') &&
      [...shared, ...episodes.filter(({ kind, member }) => kind === 'stall' && member === one.member)].some(
        (other) => other !== one && other.from <= one.to && one.from <= other.to,
      );
    const distinct = episodes.filter((one) => one.isOutage || !isPart(one));
    return [...groupBy(distinct, ({ kind, member }) => `${kind} ${member === null}`).values()].map((all) => {
      const members = [...new Set(all.flatMap(({ member }) => member ?? []))];
      return t(`episodes.${all[0]!.kind}`, {
        count: all.length,
        length: formatDuration(
          Math.round(Math.max(...all.map(({ from, to }) => to - from)) / 1_000) * 1_000,
          locale,
        ),
        where: members.length === 0 ? 'all' : 'members',
        members: formatList(members.map(nameOf), locale),
      });
    });
  };
}

function Run({
  cluster,
  run,
  now,
}: {
  readonly cluster: string;
  readonly run: MinuteRun;
  readonly now: number;
}) {
  const t = useTranslations('overview.availability');
  const { locale, zone } = useDisplay();
  const textsOf = useEpisodeTexts();
  const timeOf = ({ from, to }: Span, parts: 'minutes' | 'seconds') =>
    `${formatClock(from, locale, zone, parts)}–${formatClock(to, locale, zone, parts)}`;
  const rowClass = cx('flex h-6 items-end', gapClass);
  const minutes = run.minutes.map((state, index) => (
    <span key={index} data-minute={state} className={cx('min-w-0 flex-1 rounded-xs', minuteClass[state])} />
  ));
  if (run.kind !== 'trouble') {
    const reasons = textsOf(run.episodes.filter(({ member }) => member === null));
    const text = [t(run.kind, { time: timeOf(run, 'minutes') }), ...reasons].join(' · ');
    return (
      <Tooltip content={text}>
        <span role="img" aria-label={text} className={rowClass}>
          {minutes}
        </span>
      </Tooltip>
    );
  }
  const from = Math.min(...run.episodes.map((one) => one.from));
  const to = Math.max(...run.episodes.map((one) => one.to));
  const lines = [timeOf({ from, to }, 'seconds'), ...textsOf(run.episodes)];
  const zoom = { from: from - contextMs, to: Math.min(now, to + contextMs) };
  return (
    <Tooltip
      content={lines.map((line) => (
        <div key={line}>{line}</div>
      ))}
    >
      <Link
        href={pagePaths.metrics(cluster, { zoom })}
        aria-label={[...lines, t('open')].join('. ')}
        className={cx(rowClass, 'hover:opacity-75')}
      >
        {minutes}
      </Link>
    </Tooltip>
  );
}
