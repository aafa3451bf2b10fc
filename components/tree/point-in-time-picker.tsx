'use client';

import { useState, type FormEvent, type ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useNow } from '@/components/ui/now';
import { Popover } from '@/components/ui/popover';
import { TimeField } from '@/components/ui/time-field';
import { Time } from '@/components/ui/time';
import { dayMs, minuteMs } from '@/lib/base/duration';

const presetOffsetsMs = { minutes: 10 * minuteMs, hour: 60 * minuteMs, day: dayMs, week: 7 * dayMs } as const;
type PresetOffset = keyof typeof presetOffsetsMs;

export interface PointInTimePickerProps {
  readonly trigger: ReactElement<object>;
  /** The point in time that is shown. Null for the live tree. */
  readonly at: number | null;
  /** The oldest recorded point in time. */
  readonly since: number;
  readonly onChange: (at: number) => void;
}

export function PointInTimePicker({ trigger, at, since, onChange }: PointInTimePickerProps) {
  const t = useTranslations('tree.moment');
  return (
    <Popover title={t('choose')} trigger={trigger} align="end">
      <Choice at={at} since={since} onChange={onChange} />
      <p className="mt-2 text-xs text-ink-3">
        {t('oldest')} <Time at={since} />
      </p>
    </Popover>
  );
}

function Choice({ at, since, onChange }: Omit<PointInTimePickerProps, 'trigger'>) {
  const t = useTranslations('tree.moment');
  const now = useNow();
  const [typed, setTyped] = useState<number | null>(
    at ?? Math.floor(Math.max(since, now - presetOffsetsMs.hour)),
  );
  const inRange = typed !== null && typed >= since && typed <= now;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (inRange) onChange(typed);
  };
  return (
    <form onSubmit={submit} className="flex flex-col gap-3">
      <div className="flex flex-wrap gap-1.5">
        {(Object.keys(presetOffsetsMs) as PresetOffset[]).map((ago) => (
          <Button
            key={ago}
            disabled={now - presetOffsetsMs[ago] < since}
            onClick={() => onChange(Math.round(now - presetOffsetsMs[ago]))}
          >
            {t(`ago.${ago}`)}
          </Button>
        ))}
      </div>
      <TimeField label={t('time')} value={typed} onChange={setTyped} min={since} max={now} />
      <Button type="submit" tone="primary" disabled={!inRange}>
        {t('show')}
      </Button>
    </form>
  );
}
