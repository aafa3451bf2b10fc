import { CircleCheck, Minus, OctagonAlert, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { cx } from '@/components/ui/cx';
import { Hint } from '@/components/ui/hint';

const styles = {
  good: { icon: CircleCheck, color: 'text-good-text' },
  unknown: { icon: Minus, color: 'text-ink-3' },
  warn: { icon: TriangleAlert, color: 'text-warn-text' },
  danger: { icon: OctagonAlert, color: 'text-danger-text' },
} as const;

interface ComparisonLineProps {
  readonly tone: keyof typeof styles;
  readonly title: string;
  /** A caveat or the next step. Unlike `hint`, it is always visible. */
  readonly note?: string | undefined;
  /** The evidence, on demand. */
  readonly hint?: string;
  readonly children?: ReactNode;
}

/** One result of the comparison of the members. */
export function ComparisonLine({ tone, title, note, hint, children }: ComparisonLineProps) {
  const { icon: Icon, color } = styles[tone];
  return (
    <li className={cx('flex gap-2.5 px-3 py-1 wrap-anywhere', tone === 'danger' && 'bg-danger-soft')}>
      <Icon aria-hidden size={14} className={cx('mt-[3px] shrink-0', color)} />
      <div className="flex min-w-0 flex-col items-start gap-1">
        <p role={tone === 'danger' ? 'alert' : undefined} className="flex flex-wrap items-baseline gap-x-2.5">
          <span className={cx((tone === 'warn' || tone === 'danger') && 'font-medium')}>{title}</span>{' '}
          {note !== undefined && <span className="text-xs text-ink-2">{note}</span>}
          {hint !== undefined && <Hint about={title} text={hint} className="-ml-2 self-center" />}
        </p>
        {children}
      </div>
    </li>
  );
}
