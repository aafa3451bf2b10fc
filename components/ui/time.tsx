'use client';

import { formatAbsolute, formatAge, formatTime } from '@/lib/base/format';
import { inParentheses, sentenceGap } from '@/lib/base/punctuation';
import { cx } from './cx';
import { useDisplay } from './display';
import { useNow } from './now';

export interface TimeProps {
  readonly at: number;
  /** Adds the milliseconds. */
  readonly precise?: boolean;
  readonly hidesSeconds?: boolean | undefined;
  readonly className?: string;
  /** Adds the age, where that is the point. */
  readonly hasAge?: boolean;
}

/** The one format of a point in time: the clock time, for comparison with logs. Hovering shows the date and the zone. */
export function Time({ at, precise = false, hidesSeconds = false, className, hasAge = false }: TimeProps) {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (
    <time
      dateTime={new Date(at).toISOString()}
      title={formatAbsolute(at, locale, zone)}
      className={cx('tnum', className)}
      suppressHydrationWarning
    >
      <span className="whitespace-nowrap" suppressHydrationWarning>
        {hidesSeconds ? formatTime(at, now, zone).replace(/:\d\d$/, '') : formatTime(at, now, zone, precise)}
      </span>
      {hasAge && sentenceGap(locale)}
      {hasAge && (
        <span className="font-normal whitespace-nowrap" suppressHydrationWarning>
          {inParentheses(formatAge(at, now, locale), locale)}
        </span>
      )}
    </time>
  );
}
