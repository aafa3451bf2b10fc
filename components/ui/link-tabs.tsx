import type { ReactNode } from 'react';
import { cx } from './cx';
import { Link } from './link';

/** The tabs below a page's heading. They are links, because each has an address of its own. */
export function LinkTabs({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <nav aria-label={label} className="mb-3 flex shrink-0 gap-1 overflow-x-auto border-b border-line">
      {children}
    </nav>
  );
}

export interface LinkTabProps {
  readonly href: string;
  readonly isCurrent: boolean;
  /** The number of things in the tab. Unless they are `isCalm`, they need attention. */
  readonly count?: number;
  readonly isCalm?: boolean;
  readonly isCritical?: boolean;
  readonly children: ReactNode;
}

export function LinkTab({
  href,
  isCurrent,
  count = 0,
  isCalm = false,
  isCritical = false,
  children,
}: LinkTabProps) {
  const troubleClass = isCritical ? 'bg-danger-soft text-danger-text' : 'bg-warn-soft text-warn-text';
  return (
    <Link
      href={href}
      aria-current={isCurrent ? 'page' : undefined}
      className={cx(
        'flex h-9 shrink-0 items-center gap-1 border-b-2 px-1 text-sm font-medium focus-visible:-outline-offset-2 sm:gap-1.5 sm:px-2',
        isCurrent ? 'border-accent-text' : 'border-transparent text-ink-2 hover:text-ink',
      )}
    >
      {children}
      {count > 0 && (
        <span
          aria-hidden
          className={cx('tnum rounded-full px-1.5 text-xs', isCalm ? 'bg-selected text-ink' : troubleClass)}
        >
          {count}
        </span>
      )}
    </Link>
  );
}
