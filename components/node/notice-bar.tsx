import type { LucideIcon } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import type { Tone } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';

const tones: Readonly<Record<Tone, string>> = {
  neutral: 'bg-sunken text-ink',
  accent: 'bg-accent-soft text-accent-text',
  danger: 'bg-danger-soft text-danger-text',
  warn: 'bg-warn-soft text-warn-text',
  good: 'bg-good-soft text-good-text',
};

export interface NoticeBarProps extends Pick<ComponentProps<'div'>, 'role'> {
  readonly tone: Tone;
  readonly icon: LucideIcon;
  readonly title: ReactNode;
  readonly children: ReactNode;
  readonly actions: ReactNode;
}

/** A notice about the open znode, below its tabs. */
export function NoticeBar({ tone, icon: Icon, title, children, actions, role }: NoticeBarProps) {
  return (
    <div
      role={role}
      className={cx('flex flex-wrap items-center gap-2 border-b border-line px-3 py-2 text-sm', tones[tone])}
    >
      <Icon aria-hidden size={15} className="mt-0.5 shrink-0 self-start" />
      <p className="min-w-48 grow basis-0 wrap-anywhere">
        <span className="block font-medium">{title}</span>
        <span className="block text-ink-2">{children}</span>
      </p>
      {actions}
    </div>
  );
}
