'use client';

import { parseAsString, useQueryStates } from 'nuqs';
import { useTranslations } from 'use-intl';
import { Boxes, ScanSearch } from 'lucide-react';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { formatAbsolute } from '@/lib/base/format';
import { useLenses, useLensScan } from '@/lib/queries/lenses';
import { usePermissions } from '@/lib/queries/permissions';
import { FindingList } from './finding-list';
import { PartialNote } from './partial-note';
import { SystemList } from './system-list';
import { SystemReport } from './system-report';
import {
  summaryOf,
  systemKeyOf,
  systemLabelOf,
  systemStateOf,
  systemNames,
  worstFirst,
} from './system-names';

export function SystemsPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('lenses');
  const [{ system, root }, choose] = useQueryStates({ system: parseAsString, root: parseAsString });
  const { data, error, refetch } = useLenses(cluster);
  const sorted = [...(data?.lenses ?? [])].sort(worstFirst);
  const { state, counts } = summaryOf(sorted);
  const scan = useLensScan(cluster);
  const readsAll = usePermissions(cluster).hasAll('read');
  const { locale, zone } = useDisplay();
  const scannedAt = data?.scannedAt ?? null;
  const selected = sorted.find((lens) => lens.system === system && lens.root === root) ?? sorted[0];
  return (
    <Page>
      <PageHeader
        title={t('title')}
        note={sorted.length > 0 && t(`summary.${state}`, counts)}
        hint={[
          scannedAt !== null && t('scanned', { time: formatAbsolute(scannedAt, locale, zone) }),
          t('method'),
        ]
          .filter(Boolean)
          .join('\n')}
      >
        <Button
          icon={ScanSearch}
          busy={scan.isPending || data?.isScanning === true}
          onClick={() => scan.mutate()}
        >
          {t('scan')}
        </Button>
      </PageHeader>
      {scan.error !== null && <ErrorNote error={scan.error} className="mb-3" />}
      {data === undefined && error !== null && <ErrorState error={error} onRetry={() => void refetch()} />}
      {data === undefined && error === null && (
        <div role="status">
          <p className="mb-3 text-sm text-ink-2">{t('reading')}</p>
          <Skeleton className="h-40" />
        </div>
      )}
      {data !== undefined && selected === undefined && (
        <Panel>
          <EmptyState icon={Boxes} title={t(readsAll ? 'none' : 'noneVisible')}>
            {t('known', { names: systemNames.join(', ') })}
          </EmptyState>
        </Panel>
      )}
      {selected !== undefined && (
        <div className="flex flex-col gap-3 lg:flex-row lg:items-start">
          {sorted.length > 1 && (
            <SystemList
              lenses={sorted}
              selected={selected}
              onSelect={(lens) => void choose({ system: lens.system, root: lens.root })}
            />
          )}
          <div className="flex min-w-0 flex-1 flex-col gap-3">
            {systemStateOf(selected) === 'unread' ? (
              <Panel title={systemLabelOf(selected)}>
                <FindingList cluster={cluster} findings={selected.findings} />
              </Panel>
            ) : (
              <SystemReport
                key={systemKeyOf(selected)}
                cluster={cluster}
                system={selected.system}
                root={selected.root}
              />
            )}
          </div>
        </div>
      )}
      {data !== undefined && (
        <div className="mt-3 empty:hidden">
          <PartialNote cluster={cluster} subject="applications" />
        </div>
      )}
    </Page>
  );
}
