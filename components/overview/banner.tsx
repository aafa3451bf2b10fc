import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { ErrorNote } from '@/components/ui/states';

export interface BannerProps {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly text: string;
  readonly error?: unknown;
  readonly children: ReactNode;
}

export function Banner({ icon: Icon, title, text, error = null, children }: BannerProps) {
  return (
    <section
      aria-label={title}
      className="flex flex-col gap-2 rounded-base border border-dashed border-line-strong bg-surface px-4 py-3"
    >
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <Icon aria-hidden size={18} className="shrink-0 text-accent-text" />
        <div className="min-w-56 flex-1">
          <p className="font-medium">{title}</p>
          <p className="text-ink-2">{text}</p>
        </div>
        <div className="flex flex-wrap gap-2">{children}</div>
      </div>
      {error !== null && <ErrorNote error={error} />}
    </section>
  );
}
