'use client';

import { Toggle } from '@base-ui/react/toggle';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { toggledMembers, type MemberLineStyle } from './chart-data';
import { LeaderMark } from './leader-mark';
import { Swatch } from './swatch';

export interface MemberFilterProps {
  readonly styles: readonly MemberLineStyle[];
  readonly shown: readonly string[];
  readonly leader: string | null;
  /** Null means all members. */
  readonly onChange: (members: string[] | null) => void;
}

/** Selects the members on all charts. */
export function MemberFilter({ styles, shown, leader, onChange }: MemberFilterProps) {
  const t = useTranslations('metrics');
  return (
    <div role="group" aria-label={t('members')} className="flex min-w-0 flex-wrap gap-1.5">
      {styles.map((style) => (
        <Toggle
          key={style.name}
          pressed={shown.includes(style.name)}
          onPressedChange={() => onChange(toggledMembers(styles, shown, style.name))}
          className="flex h-7 max-w-full items-center gap-2 rounded-base border border-dashed border-line-strong px-2 font-mono text-xs text-ink-3 hover:bg-hover data-pressed:border-solid data-pressed:bg-surface data-pressed:text-ink"
        >
          <Swatch look={style} />
          <span className="truncate">{style.name}</span>
          {style.name === leader && <LeaderMark />}
        </Toggle>
      ))}
      {shown.length < styles.length && (
        <Button tone="quiet" onClick={() => onChange(null)}>
          {t('showAll')}
        </Button>
      )}
    </div>
  );
}
