'use client';

import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { FormatChoice, Readings } from '@/components/review/readings';
import { lockOf } from '@/lib/data/editing/fields/entry-edits';
import { isWrittenDifferently } from '@/lib/data/editing/fields/two-readings';
import type { KeyValueFormat } from '@/lib/data/formats/detect';
import { readByDotenv, readByJava } from '@/lib/data/formats/write/read-entry';
import type { FieldsState } from './use-fields';

interface FormatQuestionProps {
  readonly state: FieldsState;
  readonly onChoose: (format: KeyValueFormat) => void;
}

/**
 * Returns the first value that properties and `.env` read differently. A trailing space counts only once `isAsked` is set,
 * because the user may be about to type the next word.
 */
function exampleOf({ form: { document, inputs }, rows, isAsked }: FieldsState) {
  for (const [{ meaning: source, text }, { key, value, needsFormat }] of inputs)
    if (
      needsFormat &&
      (isAsked || isWrittenDifferently(document.escaping, { source, text }, value.trimEnd()))
    )
      return { name: key, source: value };
  const stored = rows.find((row) => lockOf(document, row) === 'twoReadings');
  return stored && { name: stored.name, source: stored.field.meaning };
}

/** Asks whether a text is Java's properties or a `.env` file, once that makes a difference. */
export function FormatQuestion({ state, onChoose }: FormatQuestionProps) {
  const t = useTranslations('readings');
  const { document } = state.form;
  const example = document.format.name === 'keyValue' ? exampleOf(state) : undefined;
  const bar = useRef<HTMLDivElement>(null);
  const { isAsked, focus } = state;
  const waits = isAsked && focus?.field !== undefined && state.form.inputs.get(focus.field)?.needsFormat;
  useEffect(() => {
    if (waits) bar.current?.querySelector('input')?.focus();
  }, [waits, focus]);
  if (example === undefined && state.chosen === undefined) return null;
  return (
    <div
      ref={bar}
      className={`flex flex-col gap-1 border-t border-line px-3 py-1.5 text-xs ${example ? 'bg-warn-soft' : 'bg-sunken'}`}
    >
      {example && (
        <div role="alert">
          <p className="font-medium text-warn-text wrap-anywhere">
            {t('questionFor', { name: example.name })}
          </p>
          <Readings
            field={{
              typed: example.source,
              reads: readByJava(example.source, document.escaping.escapesLetters),
              dotenv: readByDotenv(example.source),
              type: 'text',
            }}
          />
        </div>
      )}
      <FormatChoice value={state.chosen} onChange={onChoose} />
    </div>
  );
}
