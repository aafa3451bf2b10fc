'use client';

import { Toggle } from '@base-ui/react/toggle';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import type { TimelineEntry, TimelineKind } from '@/lib/api/timeline';
import { timelineKindStyles, kindOrder } from './kinds';

export interface KindFilterProps {
  readonly entries: readonly TimelineEntry[];
  /** Null means all kinds. */
  readonly shown: readonly string[] | null;
  readonly onChange: (kinds: string[] | null) => void;
}

export function KindFilter({ entries, shown, onChange }: KindFilterProps) {
  const t = useTranslations('timeline');
  const isShown = (kind: TimelineKind) => shown === null || shown.includes(kind);
  const toggle = (kind: TimelineKind, on: boolean) => {
    const next = kindOrder.filter((other) => (other === kind ? on : isShown(other)));
    onChange(next.length === kindOrder.length ? null : next);
  };
  const present = kindOrder.filter((kind) => entries.some((entry) => entry.kind === kind));
  if (present.length === 0) return null;
  return (
    <div role="group" aria-label={t('filter')} className="flex flex-wrap items-center gap-1.5">
      {present.map((kind) => {
        const { icon: Icon, text } = timelineKindStyles[kind];
        return (
          <Toggle
            key={kind}
            pressed={isShown(kind)}
            onPressedChange={(on) => toggle(kind, on)}
            className="flex h-7 items-center gap-1.5 rounded-base border border-dashed border-line-strong px-2 text-xs text-ink-3 hover:bg-hover data-pressed:border-solid data-pressed:bg-surface data-pressed:text-ink"
          >
            <Icon aria-hidden size={13} className={text} />
            {t(`kinds.${kind}`)}
            <span className="tnum text-ink-3">{entries.filter((entry) => entry.kind === kind).length}</span>
          </Toggle>
        );
      })}
      {shown !== null && (
        <Button tone="quiet" onClick={() => onChange(null)}>
          {t('showAll')}
        </Button>
      )}
    </div>
  );
}
