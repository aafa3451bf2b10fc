import { Inbox, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { cx } from './cx';

export interface EmptyStateProps {
  readonly icon?: LucideIcon;
  readonly title: ReactNode;
  /** The suggested next step. */
  readonly children?: ReactNode;
  readonly actions?: ReactNode;
  /** Use `h1` if the state fills the whole page. */
  readonly heading?: 'p' | 'h1';
  readonly className?: string;
}

/** In a file of its own, because the error boundaries load a copy of it with every page. */
export function EmptyState(props: EmptyStateProps) {
  const { icon: Icon = Inbox, heading: Heading = 'p', title, children, actions, className } = props;
  return (
    <div className={cx('flex flex-col items-center gap-2 px-4 py-10 text-center', className)}>
      <Icon aria-hidden size={20} className="text-ink-3" />
      <Heading className="text-sm font-medium">{title}</Heading>
      {children !== undefined && (
        <div className="max-w-prose text-sm text-balance text-ink-2">{children}</div>
      )}
      {actions !== undefined && <div className="mt-1 flex flex-wrap justify-center gap-2">{actions}</div>}
    </div>
  );
}
