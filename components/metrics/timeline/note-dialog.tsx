'use client';

import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input, Textarea } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { noteLengthMax } from '@/lib/api/limits';
import type { Note } from '@/lib/api/timeline';
import { formatAbsolute } from '@/lib/base/format';
import { useNoteChange } from '@/lib/queries/timeline';
import { fieldText, fieldTime } from '@/lib/base/field-time';

export interface NoteDialogProps {
  readonly cluster: string;
  /** An existing note, or the time of a new one. */
  readonly note: Note | { readonly at: number };
  readonly onClose: () => void;
}

export function NoteDialog({ cluster, note, onClose }: NoteDialogProps) {
  const t = useTranslations('timeline.note');
  const { locale, zone } = useDisplay();
  const existing = 'id' in note ? note : null;
  const [text, setText] = useState(existing?.text ?? '');
  const [when, setWhen] = useState(() => fieldText(note.at, zone));
  const field = useRef<HTMLTextAreaElement>(null);
  const change = useNoteChange(cluster);
  const at = fieldTime(when, zone);
  const isReady = at !== null && text.trim() !== '';
  const save = (): void => {
    if (!isReady || change.isPending) return;
    // The field has no milliseconds, so keep the original time if the user did not edit it.
    const input = { at: when === fieldText(note.at, zone) ? Math.round(note.at) : at, text: text.trim() };
    change.mutate(existing === null ? { does: 'add', input } : { does: 'change', id: existing.id, input }, {
      onSuccess: onClose,
    });
  };
  const zoneName = formatAbsolute(note.at, locale, zone).split(' ').slice(2).join(' ');
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={existing === null ? t('addTitle') : t('change')}
      description={t('hint')}
      size="small"
      initialFocus={field}
      footer={
        <>
          <Button onClick={onClose}>{t('cancel')}</Button>
          <Button tone="primary" disabled={!isReady} busy={change.isPending} onClick={save}>
            {t('save')}
          </Button>
        </>
      }
    >
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <Field label={t('text')}>
          <Textarea
            ref={field}
            rows={4}
            maxLength={noteLengthMax}
            value={text}
            onChange={({ target }) => setText(target.value)}
          />
        </Field>
        <Field label={t('at', { zone: zoneName })} error={at === null ? t('badTime') : undefined}>
          <Input
            type="datetime-local"
            step={1}
            value={when}
            onChange={({ target }) => setWhen(target.value)}
          />
        </Field>
        {change.error !== null && <ErrorNote error={change.error} />}
      </form>
    </Dialog>
  );
}
