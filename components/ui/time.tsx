'use client';

import { formatAbsolute, formatAge, formatTime } from '@/lib/base/format';
import { cx } from './cx';
import { useDisplay } from './display';
import { useNow } from './now';

export interface TimeProps {
  readonly at: number;
  /** Adds the milliseconds. */
  readonly precise?: boolean;
  readonly className?: string;
  /** A narrow column can hide the age with it. */
  readonly ageClassName?: string;
}

/** The one format of a point in time: the clock time, for comparison with logs, and the age. */
export function Time({ at, precise = false, className, ageClassName }: TimeProps) {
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
        {formatTime(at, now, zone, precise)}
      </span>{' '}
      <span className={cx('font-normal whitespace-nowrap', ageClassName)} suppressHydrationWarning>
        ({formatAge(at, now, locale)})
      </span>
    </time>
  );
}
