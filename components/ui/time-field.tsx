'use client';

import { useState } from 'react';
import { fieldText, fieldTime } from '@/lib/base/field-time';
import { useDisplay } from './display';
import { Field, Input } from './input';

export interface TimeFieldProps {
  readonly label: string;
  /** Null shows an empty field. */
  readonly value: number | null;
  /** Receives null if the text is empty or not a valid time. */
  readonly onChange: (at: number | null) => void;
  readonly min?: number;
  readonly max?: number;
}

/** A date and time input in the selected time zone. */
export function TimeField({ label, value, onChange, min, max }: TimeFieldProps) {
  const { zone } = useDisplay();
  const textOf = (at: number | null | undefined) => (typeof at === 'number' ? fieldText(at, zone) : '');
  const [typed, setTyped] = useState({ text: textOf(value), value });
  // The value was changed from outside, so replace the typed text.
  if (typed.value !== value) setTyped({ text: textOf(value), value });
  return (
    <Field label={label}>
      <Input
        type="datetime-local"
        step={1}
        min={textOf(min) || undefined}
        max={textOf(max) || undefined}
        value={typed.text}
        onChange={({ target }) => {
          const at = fieldTime(target.value, zone);
          setTyped({ text: target.value, value: at });
          onChange(at);
        }}
      />
    </Field>
  );
}
