'use client';

import { CircleSlash2, Ellipsis, FoldVertical, UnfoldVertical, Upload } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { Menu, MenuItem, MenuSeparator } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { reportFailedLoad } from '@/lib/base/failed-loads';
import { jsonTokens } from '@/lib/data/editing/stored-style';
import { readOnlyCauseOf, storedTextOf } from './draft';
import { canFormat, formatText } from './format-text';
import { lineSeparatorOf } from './line-separator';
import type { Shape } from './open-value';
import type { ShownValue } from './use-value-draft';
import { DownloadItems, FileInput } from './value-file';
import { ViewItems } from './view-items';

const ProtobufDialog = lazyComponent(() =>
  import('./protobuf/protobuf-dialog').then((module) => module.default),
);

/** Returns a function that indents a text, or reports why it cannot. */
export function useFormat(): (shape: Shape, text: string, onDone: (text: string) => void) => void {
  const t = useTranslations('node.value');
  const toast = useToast();
  return (shape, text, onDone) =>
    void formatText(shape, text, lineSeparatorOf(text)).then(onDone, (error: Error) => {
      if (!reportFailedLoad(error))
        toast({ tone: 'danger', title: t('formatFailed', { message: error.message }) });
    });
}

/** The views of a value, its files, and the actions that change how it is stored. */
export function ValueMenu({ value, mayEdit }: { readonly value: ShownValue; readonly mayEdit: boolean }) {
  const t = useTranslations('node.value');
  const [choosesMessage, setChoosesMessage] = useState(false);
  const file = useRef<HTMLInputElement>(null);
  const { draft } = value;
  return (
    <>
      <Menu align="end" trigger={<IconButton icon={Ellipsis} label={t('more')} />}>
        <ViewItems value={value} onProtobuf={() => setChoosesMessage(true)} />
        <MenuSeparator />
        {draft.replaces !== true && <DownloadItems draft={draft} />}
        {mayEdit && (
          <>
            <MenuItem icon={Upload} onSelect={() => file.current?.click()}>
              {t('file.upload')}
            </MenuItem>
            {canFormat(draft.shape) && readOnlyCauseOf(draft) === null && <StyleItems value={value} />}
            <MenuItem icon={CircleSlash2} disabled={draft.stored === null} onSelect={value.setToNull}>
              {t('setNull')}
            </MenuItem>
          </>
        )}
      </Menu>
      {mayEdit && <FileInput ref={file} onFile={value.setBytes} />}
      {choosesMessage && (
        <ProtobufDialog
          cluster={value.cluster}
          path={draft.path}
          bytes={draft.open.inner}
          onClose={() => setChoosesMessage(false)}
          onSaved={() => value.setForm(null)}
        />
      )}
    </>
  );
}

/** Is rendered only while the menu is open, because it reads the whole text. */
function StyleItems({ value }: { readonly value: ShownValue }) {
  const { draft } = value;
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
