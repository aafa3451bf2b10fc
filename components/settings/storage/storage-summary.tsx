'use client';

import { HardDrive } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { StorageResponse } from '@/lib/api/storage';
import { formatBytes } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { useStorage } from '@/lib/queries/storage';

const tones = { ok: '', filling: 'text-warn-text', full: 'text-danger-text' } as const;

interface StorageSummaryProps {
  readonly storage: StorageResponse;
  readonly children?: ReactNode;
}

/** The state of the console's disk in one line. */
export function StorageSummary({ storage: { state, volume, folder, kinds }, children }: StorageSummaryProps) {
  const t = useTranslations('settings.storage');
  const { locale } = useDisplay();
  const used = formatBytes(
    kinds.reduce((sum, { bytes }) => sum + bytes, 0),
    locale,
  );
  return (
    <div className="flex items-center gap-2.5 px-3 py-2">
      <HardDrive aria-hidden size={16} className={cx('shrink-0', tones[state] || 'text-ink-3')} />
      <div className="min-w-0 grow">
        <h2 className={cx('text-sm font-medium', tones[state])}>{t('summary', { state, used })}</h2>
        <p className="text-xs wrap-anywhere text-ink-3">
          {volume !== null &&
            `${t('free', { free: formatBytes(volume.freeBytes, locale), total: formatBytes(volume.totalBytes, locale) })} · `}
          <span className="font-mono">{folder}</span>
        </p>
      </div>
      {children}
    </div>
  );
}

export function StoragePanel() {
  const t = useTranslations('settings.storage');
  const { data, error, refetch } = useStorage();
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-13.5" />
    ) : (
      <ErrorNote error={error} onRetry={() => void refetch()} />
    );
  return (
    <Panel flush className={cx(data.state !== 'ok' && 'order-first')}>
      <StorageSummary storage={data}>
        <Link href={pagePaths.storage()} className={buttonClass()}>
          {t('open')}
        </Link>
      </StorageSummary>
    </Panel>
  );
}
