'use client';

import { LoaderCircle, Lock, type LucideIcon } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import type { PendingChange } from './znode-commands';

interface RowMarkProps {
  readonly icon: LucideIcon;
  readonly word: string;
  readonly hint?: string;
  /** Whether the label is for screen readers only. */
  readonly quiet?: boolean;
  readonly className?: string;
}

export function RowMark({ icon: Icon, word, hint, quiet = false, className }: RowMarkProps) {
  return (
    <span
      title={hint}
      className={cx('relative inline-flex shrink-0 items-center gap-0.5 text-xs', className)}
    >
      <Icon aria-hidden size={12} />
      <span className={quiet ? 'sr-only' : 'max-w-20 truncate @max-[240px]:sr-only'}>{word}</span>
    </span>
  );
}

export function ProtectedMark() {
  const t = useTranslations('tree');
  return <RowMark icon={Lock} word={t('protected')} hint={t('protectedHint')} className="text-ink-3" quiet />;
}

export function PendingMark({ change }: { readonly change: PendingChange }) {
  const t = useTranslations('tree.pending');
  return (
    <RowMark icon={LoaderCircle} word={t(change)} className="pl-2 text-accent-text [&>svg]:animate-spin" />
  );
}
