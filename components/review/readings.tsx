'use client';

import { useId, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { escapeChoices } from '@/lib/api/text-choices';
import type { MisreadField, TextWriting } from '@/lib/api/text-writing';

const charactersMax = 120;

/** Spaces at the ends and control characters are often the whole difference. */
const visible = (text: string): string =>
  (text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text)
    .replace(/^ +| +$/g, (spaces) => '␣'.repeat(spaces.length))
    .replace(/\r\n|\r|\n/g, '↵')
    .replaceAll('\t', '⇥')
    .replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, '\ufffd');

/** A text, and what applications read instead. */
export function Readings({ field: { typed, reads, type, dotenv } }: { readonly field: MisreadField }) {
  const t = useTranslations('readings');
  const row = (label: string, text: string | null): ReactNode => (
    <>
      <dt className="text-ink-2">{label}</dt>
      <dd className={text ? 'font-mono whitespace-pre-wrap wrap-anywhere' : 'italic'}>
        {text ? visible(text) : t(text === null ? 'invalid' : 'empty')}
      </dd>
    </>
  );
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 text-xs">
      {row(t('typed'), typed)}
      {row(dotenv === undefined ? t('reads', { type }) : t('java'), reads)}
      {dotenv !== undefined && row(t('dotenv'), dotenv)}
    </dl>
  );
}

interface ChoiceProps<Value extends string> {
  readonly value: Value | undefined;
  readonly onChange: (value: Value) => void;
}

export function RadioChoice<Value extends string>(
  props: ChoiceProps<Value> & {
    readonly label: string;
    readonly options: readonly (readonly [Value, string])[];
  },
) {
  const name = useId();
  return (
    <div role="radiogroup" aria-labelledby={name} className="flex flex-wrap items-center gap-x-4">
      <span id={name} className="text-ink-2">
        {props.label}
      </span>
      {props.options.map(([value, label]) => (
        <label key={value} className="flex min-h-6 items-center gap-1.5">
          <input
            type="radio"
            name={name}
            className="accent-accent"
            checked={value === props.value}
            onChange={() => props.onChange(value)}
          />
          {label}
        </label>
      ))}
    </div>
  );
}

export function FormatChoice(props: ChoiceProps<NonNullable<TextWriting['keyValueFormat']>>) {
  const t = useTranslations('readings');
  return (
    <RadioChoice
      {...props}
      label={t('format')}
      options={[
        ['properties', t('properties')],
        ['env', t('env')],
      ]}
    />
  );
}

export function EscapesChoice({
  value = 'auto',
  onChange,
}: ChoiceProps<NonNullable<TextWriting['escapes']>>) {
  const t = useTranslations('readings');
  return (
    <RadioChoice
      label={t('escapes')}
      value={value}
      onChange={onChange}
      options={escapeChoices.map((one) => [one, t(one)])}
    />
  );
}
