'use client';

import { useState, type FormEvent, type ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useNow } from '@/components/ui/now';
import { Popover } from '@/components/ui/popover';
import { TimeField } from '@/components/ui/time-field';
import { AbsoluteTime } from '@/components/ui/values';

const minuteMs = 60_000;
const dayMs = 1_440 * minuteMs;
const agos = { minutes: 10 * minuteMs, hour: 60 * minuteMs, day: dayMs, week: 7 * dayMs } as const;
type Ago = keyof typeof agos;

export interface MomentPickerProps {
  readonly trigger: ReactElement<object>;
  /** The point in time that is shown. Null for the live tree. */
  readonly at: number | null;
  /** The oldest recorded point in time. */
  readonly since: number;
  readonly onChange: (at: number) => void;
}

/** Selects a point in time, from presets or by date. */
export function MomentPicker({ trigger, at, since, onChange }: MomentPickerProps) {
  const t = useTranslations('tree.moment');
  return (
    <Popover title={t('choose')} trigger={trigger} align="end">
      <Choice at={at} since={since} onChange={onChange} />
      <p className="mt-2 text-xs text-ink-3">
        {t('oldest')} <AbsoluteTime at={since} toSecond />
      </p>
    </Popover>
  );
}

function Choice({ at, since, onChange }: Omit<MomentPickerProps, 'trigger'>) {
  const t = useTranslations('tree.moment');
  const now = useNow();
  const [typed, setTyped] = useState<number | null>(at ?? Math.floor(Math.max(since, now - agos.hour)));
  const isKnown = typed !== null && typed >= since && typed <= now;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isKnown) onChange(typed);
  };
  return (
    <form onSubmit={submit} className="flex flex-col gap-3">
      <div className="flex flex-wrap gap-1.5">
        {(Object.keys(agos) as Ago[]).map((ago) => (
          <Button
            key={ago}
            disabled={now - agos[ago] < since}
            onClick={() => onChange(Math.round(now - agos[ago]))}
          >
            {t(`ago.${ago}`)}
          </Button>
        ))}
      </div>
      <TimeField label={t('time')} value={typed} onChange={setTyped} min={since} max={now} />
      <Button type="submit" tone="primary" disabled={!isKnown}>
        {t('show')}
      </Button>
    </form>
  );
}
