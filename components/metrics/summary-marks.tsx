'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { useReadableText } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { Tooltip } from '@/components/ui/tooltip';
import { VisibleText } from '@/components/ui/visible-text';
import type { TimelineEntry } from '@/lib/api/timeline';
import type { TimeRange, PlotMargin } from './chart-data';
import { markGroups } from './summary-data';
import { timelineKindStyles } from './timeline/kinds';
import { useTimelineEntryText } from './timeline/use-entry-text';

interface SummaryMarksProps {
  readonly entries: readonly TimelineEntry[];
  readonly range: TimeRange;
  readonly margin: PlotMargin;
  readonly hrefAt: (at: number) => string;
  /** Every chart has the same marks, so the keyboard and screen readers visit only those of the first. */
  readonly isRepeat: boolean;
}

/** The part of the narrowest chart that one link takes. */
const linkShare = 1 / 7;
const listedMax = 5;

/** An icon above each group of marks. It names the events, and opens Metrics at their time. */
export function SummaryMarks({ entries, range, margin, hrefAt, isRepeat }: SummaryMarksProps) {
  const t = useTranslations('metrics.summary');
  const readableText = useReadableText();
  const describe = useTimelineEntryText();
  return (
    <div
      aria-hidden={isRepeat || undefined}
      className="absolute -top-0.5"
      style={{ left: margin.left, right: margin.right }}
    >
      {markGroups(entries, range, linkShare).map((group) => {
        const first = group[0]!;
        const { icon: Icon, text } = timelineKindStyles[first.kind];
        const events = (
          <>
            {group.slice(0, listedMax).map((entry, index) => (
              <p key={index} className="wrap-anywhere">
                <Time at={entry.at} /> <VisibleText text={readableText(describe(entry).what)} />
              </p>
            ))}
            {group.length > listedMax && <p>{t('more', { count: group.length - listedMax })}</p>}
          </>
        );
        return (
          <Tooltip key={first.at} content={events}>
            <Link
              href={hrefAt(first.at)}
              aria-label={t('mark', { event: describe(first).what, more: group.length - 1 })}
              tabIndex={isRepeat ? -1 : undefined}
              className={cx(
                'absolute flex size-6 -translate-x-1/2 items-center justify-center rounded-base hover:bg-hover',
                text,
              )}
              style={{ left: `${((first.at - range.from) / (range.to - range.from)) * 100}%` }}
            >
              <Icon aria-hidden size={12} />
            </Link>
          </Tooltip>
        );
      })}
    </div>
  );
}
