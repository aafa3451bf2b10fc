'use client';

import { useTranslations } from 'use-intl';
import type { WorkSpeed } from '@/lib/api/speed';
import { formatDuration } from '@/lib/base/format';
import { cx } from './cx';
import { useDisplay } from './display';

export interface SpeedNoteProps {
  readonly speed: WorkSpeed | undefined;
  readonly unit?: 'znodes' | 'changes';
  readonly className?: string;
}

/** Two significant digits, because further ones would only flicker. */
const rounded = (value: number): number => Number(value.toPrecision(2));

/** Shows the rate of long work, the time left, and what limits it. It changes too often to be announced. */
export function SpeedNote({ speed, unit = 'znodes', className }: SpeedNoteProps) {
  const t = useTranslations('common.speed');
  const { locale } = useDisplay();
  if (speed === undefined) return null;
  const { perSecond, secondsLeft, limitedBy } = speed;
  const step = (secondsLeft ?? 0) > 300 ? 60 : (secondsLeft ?? 0) > 30 ? 5 : 1;
  const leftMs = Math.ceil((secondsLeft ?? 0) / step) * step * 1_000;
  const parts = [
    t(unit, { rate: rounded(perSecond) }),
    leftMs > 0 && t('left', { time: formatDuration(leftMs, locale) }),
    limitedBy !== null && t(`limits.${limitedBy}`),
  ];
  return (
    <span className={cx('tnum block text-xs text-ink-2', className)}>
      {parts.filter(Boolean).join(' · ')}
    </span>
  );
}
