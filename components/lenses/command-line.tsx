'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CopyLine } from '@/components/ui/values';
import type { SuggestedCommand } from '@/lib/api/lenses';

/** A command to copy, with a warning above it if it can destroy data. */
export function CommandLine({ command, dataLoss }: SuggestedCommand) {
  const t = useTranslations('lenses');
  if (command === null) return null;
  return (
    <>
      {dataLoss !== null && (
        <p role="note" className="flex items-start gap-1.5 rounded-base bg-danger-soft px-2 py-1 text-sm">
          <TriangleAlert aria-hidden size={14} className="mt-0.5 shrink-0 text-danger-text" />
          <span className="wrap-anywhere">
            <strong className="font-semibold">{t('dataLoss')}</strong> {dataLoss}
          </span>
        </p>
      )}
      <CopyLine line={command} what={t('command')} />
    </>
  );
}
