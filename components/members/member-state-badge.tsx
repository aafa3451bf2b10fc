'use client';

import { CircleMinus, RefreshCw, Split, Unplug, type LucideIcon } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { roleStyles } from '@/components/ui/role-badge';
import type { MemberState } from './member-state';

export const stateStyles: Readonly<
  Record<MemberState, { readonly icon: LucideIcon; readonly color: string }>
> = {
  ...roleStyles,
  restarting: { icon: RefreshCw, color: 'text-accent-text' },
  several: { icon: Split, color: 'text-ink-2' },
  unreached: { icon: Unplug, color: 'text-warn-text' },
  removed: { icon: CircleMinus, color: 'text-ink-2' },
};

/** Shows a member's state like a role, and highlights it briefly when it changes. */
export function MemberStateBadge({ state }: { readonly state: MemberState }) {
  const t = useTranslations('roles');
  const [seen, setSeen] = useState(state);
  const [changes, setChanges] = useState(0);
  if (seen !== state) {
    setSeen(state);
    setChanges(changes + 1);
  }
  const { icon: Icon, color } = stateStyles[state];
  return (
    <span
      key={changes}
      data-glow={changes > 0 || undefined}
      className={cx('flex w-fit items-center gap-1.5 rounded-base font-medium whitespace-nowrap', color)}
    >
      <Icon aria-hidden size={14} />
      {t(state)}
    </span>
  );
}
