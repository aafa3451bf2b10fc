'use client';

import { Toggle } from '@base-ui/react/toggle';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import type { TimelineEntry, TimelineKind, TimelineResponse } from '@/lib/api/timeline';
import { zoneOffsetMs } from '@/lib/base/format';
import { tickLabel, timeTicks } from '../chart-data';
import { isCritical, kindOrder, styleOf, timelineKindStyles } from './kinds';
import { spanOf } from './lanes';
import { useTimelineEntryText } from './use-entry-text';

export interface StripProps {
  readonly timeline: Pick<TimelineResponse, 'from' | 'to' | 'entries'>;
  /** Null means all kinds. */
  readonly shown: readonly string[] | null;
  readonly onFilter: (kinds: string[] | null) => void;
  readonly held: number | null;
  readonly onChoose: (entry: TimelineEntry) => void;
}

const ticksMax = 8;

/** One lane per kind, whose name filters the list. The bars are for the pointer only, because the list has them as text. */
export function Strip({ timeline, shown, held, onFilter, onChoose }: StripProps) {
  const t = useTranslations('timeline');
  const { locale, zone } = useDisplay();
  const { from, to, entries } = timeline;
  const kinds = kindOrder.filter((kind) => entries.some((entry) => entry.kind === kind));
  const leftOf = (at: number) => `${((at - from) / (to - from)) * 100}%`;
  const ticks = timeTicks(from, to, ticksMax, zoneOffsetMs(to, zone));
  const ofKind = (kind: TimelineKind) => entries.filter((entry) => entry.kind === kind);
  const isShown = (kind: TimelineKind) => shown === null || shown.includes(kind);
  const toggle = (kind: TimelineKind) => {
    const next = kindOrder.filter((other) => isShown(other) !== (other === kind));
    onFilter(next.length === kindOrder.length ? null : next);
  };
  if (kinds.length === 0) return null;
  return (
    <div className="flex gap-3 rounded-base border border-line bg-surface py-2 pr-5 pl-1.5 text-xs">
      <div role="group" aria-label={t('filter')} className="flex shrink-0 flex-col">
        {kinds.map((kind) => {
          const { icon: Icon, text } = timelineKindStyles[kind];
          return (
            <Toggle
              key={kind}
              pressed={isShown(kind)}
              onPressedChange={() => toggle(kind)}
              className="flex h-6 items-center gap-1.5 rounded-base px-1.5 not-data-pressed:text-ink-3 not-data-pressed:line-through hover:bg-hover"
            >
              <Icon aria-hidden size={13} className={text} />
              {t(`kinds.${kind}`)}
              <span className="tnum ml-auto text-ink-3">{ofKind(kind).length}</span>
            </Toggle>
          );
        })}
      </div>
      <div aria-hidden className="relative min-w-0 grow">
        {kinds.map((kind) => (
          <Lane key={kind} entries={isShown(kind) ? ofKind(kind) : []} range={timeline} onChoose={onChoose} />
        ))}
        <div className="tnum relative h-4 text-ink-3">
          {ticks.map((at, index) => (
            <span
              key={at}
              className={cx('absolute top-0.5 -translate-x-1/2', index % 2 === 1 && 'max-sm:hidden')}
              style={{ left: leftOf(at) }}
            >
              {tickLabel(at, ticks, locale, zone)}
            </span>
          ))}
        </div>
        {held !== null && held >= from && held <= to && (
          <span className="absolute inset-y-0 w-px bg-accent-text" style={{ left: leftOf(held) }} />
        )}
      </div>
    </div>
  );
}

interface LaneProps {
  readonly entries: readonly TimelineEntry[];
  readonly range: { readonly from: number; readonly to: number };
  readonly onChoose: (entry: TimelineEntry) => void;
}

function Lane({ entries, range, onChoose }: LaneProps) {
  const describeEntry = useTimelineEntryText();
  return (
    <div className="relative isolate h-6 border-b border-line">
      {entries.map((entry, index) => {
        const { left, width } = spanOf(entry, range.from, range.to);
        return (
          <span
            key={`${entry.at} ${index}`}
            title={describeEntry(entry).what}
            onClick={() => onChoose(entry)}
            className={cx(
              'absolute top-1.5 h-3 min-w-1 cursor-pointer rounded-[2px] hover:brightness-90',
              styleOf(entry).fill,
              isCritical(entry) && 'z-1',
            )}
            style={{ left: `${left}%`, width: `${width}%` }}
          />
        );
      })}
    </div>
  );
}
