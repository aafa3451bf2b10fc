'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Time } from '@/components/ui/time';
import { Unknown } from '@/components/ui/values';
import { dayMs } from '@/lib/base/duration';
import { formatDuration } from '@/lib/base/format';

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

/** The time of a write. In a snapshot, its age is the one that it had then. */
export function WriteTime({ at, snapshotAt }: { readonly at: number; readonly snapshotAt: number | null }) {
  const t = useTranslations('usage');
  const { locale } = useDisplay();
  if (at === 0) return <Unknown />;
  if (snapshotAt === null) return <Time at={at} hasAge />;
  const ms = Math.max(0, snapshotAt - at);
  return (
    <>
      <Time at={at} />
      {t('beforeSnapshot', { age: formatDuration(ms < dayMs ? ms : ms - (ms % dayMs), locale) })}
    </>
  );
}
