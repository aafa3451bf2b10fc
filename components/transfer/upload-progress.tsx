'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { ProgressBar } from '@/components/ui/progress-bar';
import { formatBytes } from '@/lib/base/format';
import type { Uploading } from '@/lib/queries/uploads';

export function UploadProgress({ uploading: { file, sent, view } }: { readonly uploading: Uploading }) {
  const t = useTranslations('transfer');
  const { locale } = useDisplay();
  const total = formatBytes(file.size, locale);
  return (
    <div className="flex flex-col gap-1">
      {view === null && <ProgressBar label={t('uploadProgress')} value={sent} max={file.size} />}
      <p className="tnum text-xs text-ink-2">
        {view === null
          ? t('uploading', { sent: formatBytes(sent, locale), total })
          : t('uploaded', { total })}
      </p>
    </div>
  );
}
