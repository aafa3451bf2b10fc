'use client';

import { ChevronDown, RotateCw } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { refreshChoices, type RefreshChoice } from '@/lib/base/refresh';
import { Button, IconButton } from './button';
import { useDisplay } from './display';
import { formatRelative } from '../../lib/base/format';
import { Menu, MenuChoice } from './menu';
import { useNow } from './now';

export interface RefreshControlProps {
  /** The time of the newest response in epoch ms. 0 or undefined before the first. */
  readonly at: number | undefined;
  readonly busy: boolean;
  /** The page's default refresh interval. */
  readonly everyMs: number;
  readonly onRefresh: () => void;
  readonly choice: RefreshChoice;
  readonly onChoice: (choice: RefreshChoice) => void;
}

export function RefreshControl(props: RefreshControlProps) {
  const { at, busy, everyMs, onRefresh, choice, onChoice } = props;
  const t = useTranslations('common.refreshing');
  const common = useTranslations('common');
  const labelOf = (of: RefreshChoice) => {
    if (of === 'off') return t('off');
    const seconds = of === 'auto' ? everyMs / 1000 : Number(of);
    return t(of === 'auto' ? 'auto' : 'every', { seconds: String(seconds) });
  };
  return (
    <span className="flex items-center gap-1.5">
      {at !== undefined && at > 0 && <RefreshedAgo at={at} />}
      <IconButton
        icon={RotateCw}
        label={common('refresh')}
        aria-busy={busy || undefined}
        onClick={onRefresh}
      />
      <Menu
        align="end"
        trigger={
          <Button aria-label={t('label', { choice: labelOf(choice) })}>
            <span>{labelOf(choice)}</span>
            <ChevronDown aria-hidden size={13} className="text-ink-3" />
          </Button>
        }
      >
        <MenuChoice
          label={t('title')}
          value={choice}
          onChange={onChoice}
          options={refreshChoices.map((value) => ({ value, label: labelOf(value) }))}
        />
      </Menu>
    </span>
  );
}

function RefreshedAgo({ at }: { readonly at: number }) {
  const t = useTranslations('common.refreshing');
  const { locale } = useDisplay();
  const now = useNow();
  return (
    <span className="tnum hidden text-xs text-ink-3 sm:inline">
      {t('at', { ago: formatRelative(Math.min(at, now), now, locale) })}
    </span>
  );
}
