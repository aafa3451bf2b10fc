'use client';

import { useTranslations } from 'use-intl';
import type { OldNewProps } from '@/components/ui/change-row';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ChangePreview } from '@/lib/api/changes';
import { visibleName } from '@/lib/base/visible-name';
import type { ListedChange } from './change-item';
import { useChangeWords, useGapText } from './use-change-words';

export interface ChangeText {
  /** The first line of the row: a readable path. */
  readonly subject: string;
  /** The second line: what happened. */
  readonly text: string;
}

function valuesText({ field, before, after }: OldNewProps, unknown: string | undefined): string {
  const sides = [unknown ?? before, after].filter((side) => side !== undefined);
  return `${field === undefined ? '' : `${field}: `}${sides.join(' → ')}`;
}

/** Returns a function that gives the words of a change's row as plain text, for toasts and desktop notifications. */
export function useChangeText(
  cluster: string,
): (change: ListedChange, preview?: ChangePreview | null) => ChangeText {
  const t = useTranslations('changeRow');
  const readable = useReadablePath();
  const wordsOf = useChangeWords(cluster);
  const gapText = useGapText();
  return (change, preview = change.preview ?? null) => {
    if (change.kind === 'gap') return { subject: readable(change.path), text: gapText(change) };
    const words = wordsOf(change, preview);
    const { values = {}, instance, notes = [] } = words;
    const parts = [
      words.isActionImplied !== true && words.action.label,
      [words.fate, valuesText(values, words.unknown)].filter(Boolean).join(' '),
      (values.more ?? 0) > 0 && t('more', { count: values.more! }),
      instance && `${instance.name} ${t(instance.hasJoined ? 'joined' : 'left')}`,
      words.sentence,
      words.merged,
      ...notes,
    ];
    return { subject: readable(words.subject), text: visibleName(parts.filter(Boolean).join(' · ')) };
  };
}
