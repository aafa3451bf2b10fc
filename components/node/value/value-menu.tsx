'use client';

import { CircleSlash2, Ellipsis, FoldVertical, UnfoldVertical } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { jsonTokens } from '@/lib/data/editing/stored-style';
import { readOnlyCauseOf, storedTextOf, type Draft } from './draft';
import { canFormat, formatText } from './format-text';
import { lineSeparatorOf } from './line-separator';
import type { Shape } from './open-value';
import type { ValueDraft } from './use-value-draft';

/** Returns a function that indents a text, or reports why it cannot. */
export function useFormat(): (shape: Shape, text: string, onDone: (text: string) => void) => void {
  const t = useTranslations('node.value');
  const toast = useToast();
  return (shape, text, onDone) =>
    void formatText(shape, text, lineSeparatorOf(text)).then(onDone, ({ message }: Error) =>
      toast({ tone: 'danger', title: t('formatFailed', { message }) }),
    );
}

/** The actions that change how a value is stored. */
export function ValueMenu({ value, draft }: { readonly value: ValueDraft; readonly draft: Draft }) {
  const t = useTranslations('node.value');
  return (
    <Menu align="end" trigger={<IconButton icon={Ellipsis} label={t('more')} />}>
      {canFormat(draft.shape) && readOnlyCauseOf(draft) === null && (
        <StyleItems value={value} draft={draft} />
      )}
      <MenuItem icon={CircleSlash2} disabled={draft.stored === null} onSelect={value.setToNull}>
        {t('setNull')}
      </MenuItem>
    </Menu>
  );
}

/** Is rendered only while the menu is open, because it reads the whole text. */
function StyleItems({ value, draft }: { readonly value: ValueDraft; readonly draft: Draft }) {
  const t = useTranslations('editing.value');
  const format = useFormat();
  const text = storedTextOf(draft);
  const compact = jsonTokens(text)?.join('') ?? text;
  return (
    <>
      <MenuItem icon={UnfoldVertical} onSelect={() => format(draft.shape, text, value.setStoredText)}>
        {t('storeIndented')}
      </MenuItem>
      {draft.shape === 'json' && (
        <MenuItem
          icon={FoldVertical}
          disabled={compact === text}
          onSelect={() => value.setStoredText(compact)}
        >
          {t('storeCompact')}
        </MenuItem>
      )}
    </>
  );
}
