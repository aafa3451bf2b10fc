'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { useTakeover } from '@/lib/queries/archive';

/** Makes a replaced console the current one again. */
export function TakeoverButton({ onDone }: { readonly onDone: () => void }) {
  const t = useTranslations('settings.archive.takeover');
  const [isOpen, setOpen] = useState(false);
  const takeover = useTakeover(onDone);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t('open')}</Button>
      <AlertDialog
        open={isOpen}
        onOpenChange={setOpen}
        title={t('title')}
        confirm={t('confirm')}
        danger
        busy={takeover.isPending}
        onConfirm={() => takeover.mutate()}
      >
        <p>{t('effect')}</p>
        <p className="mt-2">{t('alternative')}</p>
        {takeover.error !== null && <ErrorNote error={takeover.error} className="mt-2" />}
      </AlertDialog>
    </>
  );
}
