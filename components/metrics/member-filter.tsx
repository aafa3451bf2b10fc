'use client';

import { Toggle } from '@base-ui/react/toggle';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MemberLineStyle } from './chart-data';
import { Swatch } from './swatch';

export interface MemberFilterProps {
  readonly metrics: MetricsResponse;
  readonly styles: readonly MemberLineStyle[];
  readonly shown: readonly string[];
  /** Null means all members. */
  readonly onChange: (members: string[] | null) => void;
}

/** The legend for all charts, which also filters the members. */
export function MemberFilter({ metrics, styles, shown, onChange }: MemberFilterProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const toggle = (name: string, on: boolean) => {
    const next = styles
      .map((style) => style.name)
      .filter((other) => (other === name ? on : shown.includes(other)));
    onChange(next.length === styles.length ? null : next);
  };
  return (
    <div className="flex flex-wrap items-center gap-1.5">
      <div role="group" aria-label={t('members')} className="flex flex-wrap gap-1.5">
        {styles.map((style) => (
          <Toggle
            key={style.name}
            pressed={shown.includes(style.name)}
            onPressedChange={(on) => toggle(style.name, on)}
            className="flex h-7 items-center gap-2 rounded-base border border-dashed border-line-strong px-2 font-mono text-xs text-ink-3 hover:bg-hover data-pressed:border-solid data-pressed:bg-surface data-pressed:text-ink"
          >
            <Swatch look={style} />
            {style.name}
          </Toggle>
        ))}
      </div>
      {shown.length < styles.length && (
        <Button tone="quiet" onClick={() => onChange(null)}>
          {t('showAll')}
        </Button>
      )}
      <span className="tnum ml-auto text-xs text-ink-3">
        {t('every', {
          sample: formatDuration(metrics.sampleEveryMs, locale),
          step: formatDuration(metrics.stepMs, locale),
        })}
      </span>
    </div>
  );
}
