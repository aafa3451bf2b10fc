'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { Unknown } from '@/components/ui/values';
import { durationParts, formatAbsolute, formatAge, formatDuration } from '@/lib/base/format';

export interface ShareBarProps {
  /** From 0 to 1. */
  readonly share: number;
  readonly color: string;
  readonly className?: string;
}

export function ShareBar({ share, color, className }: ShareBarProps) {
  return (
    <span aria-hidden className={cx('block h-1.5 overflow-hidden rounded-full bg-line', className)}>
      <span
        className="block h-full rounded-full"
        style={{ width: share > 0 ? `max(2px, ${Math.min(1, share) * 100}%)` : 0, backgroundColor: color }}
      />
    </span>
  );
}

/** The age of a write, with its time on hover. In a snapshot, it is the age that the write had then. */
export function Age({ at, snapshotAt }: { readonly at: number; readonly snapshotAt: number | null }) {
  const t = useTranslations('usage');
  const { locale, zone } = useDisplay();
  const now = useNow();
  if (at === 0) return <Unknown />;
  const before = (ms: number): string => {
    const [{ unit, value } = { unit: 'second', value: 0 } as const] = durationParts(ms);
    const unitMs = { day: 86_400_000, hour: 3_600_000, minute: 60_000, second: 1_000 }[unit];
    return t('beforeSnapshot', { age: formatDuration(value * unitMs, locale) });
  };
  return (
    <time
      dateTime={new Date(at).toISOString()}
      title={formatAbsolute(at, locale, zone)}
      className="tnum whitespace-nowrap"
    >
      {snapshotAt === null ? formatAge(at, now, locale) : before(Math.max(0, snapshotAt - at))}
    </time>
  );
}
