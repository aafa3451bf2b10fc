'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { Panel } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { Table, type Column } from '@/components/ui/table';
import type { StorageResponse } from '@/lib/api/storage';
import { formatBytes } from '@/lib/base/format';
import { useStorage } from '@/lib/queries/storage';
import { SettingsPage } from '../settings-page';
import { ClusterStoragePanel } from './cluster-storage';
import { StorageSummary } from './storage-summary';

export function StoragePage() {
  const t = useTranslations('settings.storage');
  return (
    <SettingsPage title={t('title')} query={useStorage()}>
      {(storage) => (
        <>
          <Panel flush>
            <StorageSummary storage={storage} />
            <Budget {...storage} />
            <Kinds {...storage} />
          </Panel>
          <ClusterStoragePanel />
        </>
      )}
    </SettingsPage>
  );
}

function Budget({ budget: { bytes, usedBytes, isConfigured }, kinds }: StorageResponse) {
  const t = useTranslations('settings.storage');
  const { locale } = useDisplay();
  const note = t('budgetNote', { source: bytes === null ? 'none' : isConfigured ? 'file' : 'volume' });
  const isLimited = kinds.some(({ isLimitedByBudget }) => isLimitedByBudget);
  const needsNote = bytes === null || isLimited || usedBytes > bytes;
  return (
    <div className="flex flex-col gap-1.5 border-y border-line px-3 py-2">
      {bytes !== null && (
        <>
          <p className="tnum">
            {t('budget', { used: formatBytes(usedBytes, locale), budget: formatBytes(bytes, locale) })}
            {!needsNote && <Hint about={t('budgetLabel')} text={note} />}
          </p>
          <ProgressBar label={t('budgetLabel')} value={usedBytes} max={bytes} />
        </>
      )}
      {isLimited && <p className="text-warn-text">{t('limitedNote')}</p>}
      {needsNote && <p className="text-xs text-ink-3">{note}</p>}
    </div>
  );
}

type Kind = StorageResponse['kinds'][number];

function Kinds({ kinds }: StorageResponse) {
  const t = useTranslations('settings.storage');
  const { locale } = useDisplay();
  const columns: readonly Column<Kind>[] = [
    {
      key: 'kind',
      head: t('kind'),
      cell: ({ kind }) => <span className="font-medium">{t(`kinds.${kind}`)}</span>,
    },
    {
      key: 'limit',
      head: t('limit'),
      cell: ({ kind, isLimitedByBudget }) =>
        isLimitedByBudget ? (
          <Badge tone="warn">{t('limited')}</Badge>
        ) : (
          <span className="text-ink-2">{t('limits', { kind })}</span>
        ),
    },
    {
      key: 'bytes',
      head: t('size'),
      numeric: true,
      phone: 'aside',
      cell: ({ bytes }) => formatBytes(bytes, locale),
    },
  ];
  return (
    <Table
      label={t('byKind')}
      columns={columns}
      rows={kinds.filter(({ bytes }) => bytes > 0).sort((one, other) => other.bytes - one.bytes)}
      rowKey={({ kind }) => kind}
    />
  );
}
