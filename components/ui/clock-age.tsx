'use client';

import { dayMs } from '@/lib/base/duration';
import { formatAbsolute, formatAge, formatClock } from '@/lib/base/format';
import { cx } from './cx';
import { useDisplay } from './display';
import { useNow } from './now';

export interface ClockAgeProps {
  readonly at: number;
  readonly className?: string;
  readonly ageClassName?: string;
}

/** Shows the time of day, for comparison with logs, and the age. Times over a day old also get the date. */
export function ClockAge({ at, className, ageClassName }: ClockAgeProps) {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (
    <time
      dateTime={new Date(at).toISOString()}
      title={formatAbsolute(at, locale, zone)}
      className={cx('tnum whitespace-nowrap', className)}
      suppressHydrationWarning
    >
      {formatClock(at, locale, zone, now - at < dayMs ? 'seconds' : 'days')}
      <span className={ageClassName}> ({formatAge(at, now, locale)})</span>
    </time>
  );
}
