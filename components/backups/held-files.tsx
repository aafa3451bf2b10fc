'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import type { BackupSchedule } from '@/lib/api/backups';
import { useBackupStep } from '@/lib/queries/backups';

/** After a restore or a takeover, asks whether retention may delete backups again. */
export function HeldFiles({
  cluster,
  schedule,
}: {
  readonly cluster: string;
  readonly schedule: BackupSchedule;
}) {
  const t = useTranslations('backups.held');
  const [isOpen, setOpen] = useState(false);
  const step = useBackupStep(cluster);
  const { id, keep, files, heldFiles = 0 } = schedule;
  if (heldFiles === 0) return null;
  return (
    <div className="flex flex-wrap items-center justify-between gap-2 border-t border-line px-3 py-2">
      <p className="text-ink-2">{t('note')}</p>
      <Button onClick={() => setOpen(true)}>{t('open')}</Button>
      <AlertDialog
        open={isOpen}
        onOpenChange={setOpen}
        title={t('title')}
        confirm={t('confirm')}
        danger
        busy={step.isPending}
        onConfirm={() => step.mutate({ step: 'confirmRetention', id })}
      >
        {t('effect', { keep, count: Math.max(0, files.length + 1 - keep) })}
        {step.error !== null && <ErrorNote error={step.error} className="mt-2" />}
      </AlertDialog>
    </div>
  );
}
