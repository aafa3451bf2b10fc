'use client';

import { useId, useState, type ReactElement, type SyntheticEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { FilterPopover } from '@/components/ui/filter-popover';
import { Input } from '@/components/ui/input';
import { consoleTime } from '@/lib/base/console-clock';
import { fieldText, fieldTime } from '@/lib/base/field-time';
import type { TimeRange } from './chart-data';
import { ranges, shownRange, type MetricsState } from './use-metrics-state';
import { typedRange, type RangeMistake } from './zoom';

interface RangePickerProps {
  readonly trigger: ReactElement<Record<string, unknown>>;
  readonly state: MetricsState;
  readonly hasLongHistory: boolean;
}

/** Offers the ranges that end now, and any other by its start and end. */
export function RangePicker({ trigger, state, hasLongHistory }: RangePickerProps) {
  const t = useTranslations('metrics');
  const offered = ranges.filter((range) => range !== '30d' || hasLongHistory || state.range === range);
  return (
    <FilterPopover trigger={trigger} label={t('range')}>
      {(close) => (
        <div className="flex max-h-(--available-height) divide-line overflow-y-auto max-sm:flex-col max-sm:divide-y sm:divide-x">
          <div className="grid content-start p-1.5 max-sm:grid-cols-2 sm:w-44">
            {offered.map((range) => (
              <button
                key={range}
                type="button"
                aria-pressed={state.to === null && state.range === range}
                className="h-7 rounded-base px-2 text-left hover:bg-hover aria-pressed:bg-selected aria-pressed:font-medium"
                onClick={() => {
                  state.setRange(range);
                  close();
                }}
              >
                {t('last', { span: t(`ranges.${range}`) })}
              </button>
            ))}
          </div>
          <RangeFields
            state={state}
            onApply={(range) => {
              state.setZoom(range);
              close();
            }}
          />
        </div>
      )}
    </FilterPopover>
  );
}

const ends = ['from', 'to'] as const;
type End = (typeof ends)[number];

function RangeFields({
  state,
  onApply,
}: {
  readonly state: MetricsState;
  readonly onApply: (range: TimeRange) => void;
}) {
  const t = useTranslations('metrics.fields');
  const { zone } = useDisplay();
  const errorId = useId();
  // The fields do not move on with the current time.
  const [base] = useState(() => shownRange(state));
  const [draft, setDraft] = useState<Partial<Record<End, string>> & { mistake?: RangeMistake }>({});
  const { mistake } = draft;
  // An untouched field keeps its time, because its text is ambiguous in the hour that daylight saving repeats.
  const timeOf = (end: End) => (draft[end] === undefined ? base[end] : fieldTime(draft[end], zone));
  const apply = (event: SyntheticEvent) => {
    event.preventDefault();
    const typed = typedRange(timeOf('from'), timeOf('to'), consoleTime(Date.now()));
    if (typeof typed === 'string') setDraft({ ...draft, mistake: typed });
    else onApply(typed);
  };
  const wrongEnd = mistake && (mistake === 'from' || mistake === 'future' ? 'from' : 'to');
  return (
    <form noValidate aria-label={t('label')} onSubmit={apply} className="flex flex-1 flex-col gap-2.5 p-3">
      {ends.map((end) => (
        <label key={end} className="flex flex-col gap-1 text-xs text-ink-2">
          {t(end)}
          <Input
            type="datetime-local"
            step={1}
            value={draft[end] ?? fieldText(base[end], zone)}
            aria-invalid={end === wrongEnd || undefined}
            aria-describedby={end === wrongEnd ? errorId : undefined}
            onChange={({ target }) => setDraft({ ...draft, [end]: target.value, mistake: undefined })}
            className="tnum"
          />
        </label>
      ))}
      {mistake !== undefined && (
        <p id={errorId} role="alert" className="text-xs text-danger-text">
          {t(`mistakes.${mistake}`)}
        </p>
      )}
      <Button type="submit" className="self-end">
        {t('apply')}
      </Button>
    </form>
  );
}
