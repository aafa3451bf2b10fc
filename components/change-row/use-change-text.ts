'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ChangePreview } from '@/lib/api/changes';
import { changeText } from '@/lib/base/marked-change';
import { visibleName } from '@/lib/base/visible-name';
import type { ListedChange } from './change-item';
import { useChangeWords, useGapText } from './use-change-words';

export interface ChangeText {
  /** The first line of the row: a readable path. */
  readonly subject: string;
  /** The second line: what happened. */
  readonly text: string;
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
    const more = (values.more ?? 0) + (values.moreInText ?? 0);
    const parts = [
      words.isActionImplied !== true && words.action.label,
      [words.addedOrRemoved, changeText({ ...values, before: words.unknown ?? values.before })]
        .filter(Boolean)
        .join(' '),
      more > 0 && t('more', { count: more }),
      instance && `${instance.name} ${t(instance.hasJoined ? 'joined' : 'left')}`,
      words.sentence,
      words.merged,
      ...notes,
    ];
    return { subject: readable(words.subject), text: visibleName(parts.filter(Boolean).join(' · ')) };
  };
}
