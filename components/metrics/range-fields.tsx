'use client';

import { useId, useState, type FocusEvent, type SyntheticEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Input } from '@/components/ui/input';
import { consoleTime } from '@/lib/base/console-clock';
import { fieldText, fieldTime } from '@/lib/base/field-time';
import type { TimeRange } from './chart-data';
import { typedRange, type RangeMistake } from './zoom';

interface RangeFieldsProps {
  /** Null until the end of a range that follows the current time is known. */
  readonly range: TimeRange | null;
  /** Changes when the user chooses another range, which replaces what was typed. */
  readonly choice: string;
  readonly onApply: (range: TimeRange) => void;
  readonly className?: string | undefined;
}

interface Draft {
  readonly choice: string;
  /** The range when the editing began. It keeps a field from moving on with the current time. */
  readonly base: TimeRange | null;
  readonly from?: string;
  readonly to?: string;
  readonly mistake?: RangeMistake | undefined;
}

const ends = ['from', 'to'] as const;
type End = (typeof ends)[number];

/** The start and the end of the range, in the selected time zone. Enter applies them, and Escape discards an edit. */
export function RangeFields({ range, choice, onApply, className }: RangeFieldsProps) {
  const t = useTranslations('metrics.fields');
  const { zone } = useDisplay();
  const errorId = useId();
  const [edited, setDraft] = useState<Draft | null>(null);
  if (edited !== null && edited.choice !== choice) setDraft(null);
  const draft = edited ?? { choice, base: range };
  const { mistake } = draft;
  const base = draft.base ?? range;
  const textOf = (end: End) => draft[end] ?? (base === null ? '' : fieldText(base[end], zone));
  // An untouched field keeps its time, because its text is ambiguous in the hour that daylight saving repeats.
  const timeOf = (end: End) =>
    draft[end] === undefined ? (base?.[end] ?? null) : fieldTime(draft[end], zone);
  const apply = (event: SyntheticEvent) => {
    event.preventDefault();
    const typed = typedRange(timeOf('from'), timeOf('to'), consoleTime(Date.now()));
    if (typeof typed === 'string') return setDraft({ ...draft, mistake: typed });
    setDraft(null);
    onApply(typed);
  };
  const leave = ({ currentTarget, relatedTarget }: FocusEvent) => {
    if (!currentTarget.contains(relatedTarget) && (draft.from ?? draft.to) === undefined) setDraft(null);
  };
  const wrongEnd = mistake && (mistake === 'from' || mistake === 'future' ? 'from' : 'to');
  return (
    <form
      noValidate
      aria-label={t('label')}
      onSubmit={apply}
      onBlur={leave}
      className={cx('flex flex-wrap items-center gap-2 max-sm:w-full', className)}
    >
      {ends.map((end) => (
        <label key={end} className="flex items-center gap-1.5 text-xs text-ink-2 max-sm:w-full">
          <span className="shrink-0 max-sm:w-9">{t(end)}</span>
          <Input
            type="datetime-local"
            step={1}
            value={textOf(end)}
            aria-invalid={end === wrongEnd || undefined}
            aria-describedby={end === wrongEnd ? errorId : undefined}
            onFocus={() => setDraft(draft)}
            onChange={({ target }) => setDraft({ ...draft, [end]: target.value, mistake: undefined })}
            onKeyDown={({ key }) => key === 'Escape' && setDraft({ choice, base: range })}
            className="tnum"
          />
        </label>
      ))}
      <Button type="submit">{t('apply')}</Button>
      {mistake !== undefined && (
        <p id={errorId} role="alert" className="text-xs text-danger-text">
          {t(`mistakes.${mistake}`)}
        </p>
      )}
    </form>
  );
}
