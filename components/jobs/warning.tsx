'use client';

import type { LucideIcon } from 'lucide-react';
import { cx } from '@/components/ui/cx';
import { PathList, type Line } from './path-list';

interface WarningProps {
  readonly icon: LucideIcon;
  readonly count: number;
  readonly words: string;
  /** The consequence or the next step. */
  readonly next?: string | undefined;
  /** It only informs, and has no warning colour. */
  readonly isNote?: boolean;
  readonly children: readonly Line[];
}

export function Warning({ icon: Icon, count, words, next, isNote = false, children }: WarningProps) {
  if (count === 0) return null;
  return (
    <div className={cx('rounded-base px-3 py-2', isNote ? 'border border-line' : 'bg-warn-soft')}>
      <p className={cx('flex items-center gap-1.5 font-medium', !isNote && 'text-warn-text')}>
        <Icon aria-hidden size={14} className="shrink-0" />
        {words}
      </p>
      <PathList label={words} paths={children} />
      {next !== undefined && <p className="mt-1 text-xs text-ink-2">{next}</p>}
    </div>
  );
}
