'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { useStartExport } from '@/lib/queries/exports';
import { usePermissions } from '@/lib/queries/permissions';

const formats = ['backup', 'properties', 'yaml', 'json', 'csv', 'zip'] as const;

export interface ExportDialogProps {
  readonly cluster: string;
  readonly paths: readonly string[];
  readonly onClose: () => void;
}

/** Asks for the format, and starts the download of the subtrees. */
export function ExportDialog({ cluster, paths, onClose }: ExportDialogProps) {
  const t = useTranslations('transfer.export');
  const common = useTranslations('common');
  const [format, setFormat] = useState<(typeof formats)[number]>('backup');
  const [isRevealing, setRevealing] = useState(false);
  const mayReveal = usePermissions(cluster).has('reveal');
  const isChoice = mayReveal && format !== 'backup';
  const start = useStartExport();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    start.mutate({ cluster, paths, format, reveal: isChoice && isRevealing }, { onSuccess: onClose });
  };
  return (
    <Dialog
      open
      size="small"
      losesInput={false}
      onOpenChange={(open) => !open && onClose()}
      title={t('title', { count: paths.length })}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="export" tone="primary" busy={start.isPending}>
            {t('start')}
          </Button>
        </>
      }
    >
      <form
        id="export"
        onSubmit={submit}
        role="radiogroup"
        aria-label={t('format')}
        className="flex flex-col gap-3"
      >
        {formats.map((one) => (
          <label key={one} className="grid grid-cols-[auto_1fr] items-center gap-x-2">
            <input
              type="radio"
              name="format"
              checked={format === one}
              onChange={() => setFormat(one)}
              className="accent-accent"
            />
            {t(`formats.${one}`)}
            <span className="col-start-2 text-xs text-ink-3">{t(`help.${one}`)}</span>
          </label>
        ))}
      </form>
      {mayReveal && (
        <label className="mt-4 flex items-center gap-2 border-t border-line pt-3">
          <input
            type="checkbox"
            checked={!isChoice || isRevealing}
            disabled={!isChoice}
            onChange={(event) => setRevealing(event.target.checked)}
            className="accent-accent"
          />
          {t('credentials')}
        </label>
      )}
      {start.error !== null && <ErrorNote error={start.error} className="mt-3" />}
    </Dialog>
  );
}
