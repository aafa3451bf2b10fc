'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import type { TimelineEntry, TimelineResponse } from '@/lib/api/timeline';
import { zoneOffsetMs } from '@/lib/base/format';
import { useCursor, type CursorStore } from '../cursor';
import { tickLabel, timeTicks } from '../chart-data';
import { timelineKindStyles, kindOrder } from './kinds';
import { spanOf } from './lanes';
import { useTimelineEntryText } from './use-entry-text';

export interface StripProps {
  readonly timeline: Pick<TimelineResponse, 'from' | 'to' | 'entries'>;
  readonly cursor: CursorStore;
  readonly held: number | null;
  readonly onChoose: (entry: TimelineEntry) => void;
}

const ticksMax = 8;

/**
 * Shows the entries on a time axis, one lane per kind, and shares the charts' cursor. It is for pointer users only: the
 * list has the same information as text.
 */
export function Strip({ timeline, cursor, held, onChoose }: StripProps) {
  const t = useTranslations('timeline');
  const { locale, zone } = useDisplay();
  const { from, to, entries } = timeline;
  const kinds = kindOrder.filter((kind) => entries.some((entry) => entry.kind === kind));
  const leftOf = (at: number) => `${((at - from) / (to - from)) * 100}%`;
  const ticks = timeTicks(from, to, ticksMax, zoneOffsetMs(to, zone));
  if (kinds.length === 0) return null;
  return (
    <div aria-hidden className="flex rounded-base border border-line bg-surface px-3 py-2 text-xs">
      <div className="w-24 shrink-0 max-sm:w-16">
        {kinds.map((kind) => (
          <p key={kind} className="h-5 truncate leading-5 text-ink-2">
            {t(`kinds.${kind}`)}
          </p>
        ))}
      </div>
      <div
        className="relative min-w-0 grow"
        onMouseMove={({ currentTarget, clientX }) => {
          const { left, width } = currentTarget.getBoundingClientRect();
          cursor.set(from + ((clientX - left) / width) * (to - from));
        }}
        onMouseLeave={() => cursor.set(null)}
      >
        {kinds.map((kind) => (
          <Lane
            key={kind}
            entries={entries.filter((entry) => entry.kind === kind)}
            range={timeline}
            onChoose={onChoose}
          />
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
        <Cursor cursor={cursor} from={from} to={to} />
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
    <div className="relative h-5 border-b border-line">
      {entries.map((entry, index) => {
        const { left, width } = spanOf(entry, range.from, range.to);
        return (
          <span
            key={`${entry.at} ${index}`}
            title={describeEntry(entry).what}
            onClick={() => onChoose(entry)}
            className={cx(
              'absolute top-1 h-3 min-w-1 cursor-pointer rounded-[2px] hover:brightness-90',
              timelineKindStyles[entry.kind].fill,
            )}
            style={{ left: `${left}%`, width: `${width}%` }}
          />
        );
      })}
    </div>
  );
}

function Cursor({
  cursor,
  from,
  to,
}: {
  readonly cursor: CursorStore;
  readonly from: number;
  readonly to: number;
}) {
  const at = useCursor(cursor);
  if (at === null || at < from || at > to) return null;
  return (
    <span
      className="pointer-events-none absolute inset-y-0 w-px bg-ink-3"
      style={{ left: `${((at - from) / (to - from)) * 100}%` }}
    />
  );
}
