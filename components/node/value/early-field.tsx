'use client';

import type { Ref } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { isComposing } from '@/components/ui/composition';

interface EarlyFieldProps {
  readonly ref: Ref<HTMLTextAreaElement>;
  readonly composing: boolean;
  readonly onComposing: (composing: boolean) => void;
  readonly onText: (text: string) => void;
}

/**
 * A hidden text field that has the focus while the editor loads, because an IME can write only into a text field.
 * It becomes visible during a composition.
 */
export function EarlyField({ ref, composing, onComposing, onText }: EarlyFieldProps) {
  const t = useTranslations('node.value');
  const pass = (field: HTMLTextAreaElement): void => {
    if (field.value !== '') onText(field.value);
    field.value = '';
  };
  return (
    <textarea
      ref={ref}
      data-early-input
      rows={1}
      aria-label={t('earlyInput')}
      onCompositionStart={() => onComposing(true)}
      onCompositionEnd={({ currentTarget }) => {
        pass(currentTarget);
        onComposing(false);
      }}
      onInput={(event) => !isComposing(event) && pass(event.currentTarget)}
      className={cx(
        'absolute top-1 left-12 resize-none rounded-base bg-surface px-1 font-mono text-xs shadow-lift',
        !composing && 'pointer-events-none opacity-0',
      )}
    />
  );
}
