'use client';

import { Download } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { useNow } from '@/components/ui/now';
import { useReadOnce } from '@/components/ui/page-reading';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { AuditLineView } from '@/lib/api/audit';
import { apiUrl } from '@/lib/queries/api';
import { useAudit, type AuditFilters } from '@/lib/queries/audit';
import { AuditFilter } from './audit-filter';
import { withoutFinishedStarts } from './line-details';
import { LineDialog, type LineDialogProps } from './line-dialog';
import { LineList } from './line-list';
import { periodStartOf } from './periods';
import { useAuditUrlState, type AuditUrlState } from './use-audit-url-state';

/** Ignores empty filters, and removes trailing slashes from the path. */
function filtersOf({ query }: AuditUrlState, now: number): AuditFilters {
  const { q, who, act, result, cluster, path, since } = query;
  const trimmed = (text: string | null) => (text === null || text.trim() === '' ? undefined : text.trim());
  return {
    text: trimmed(q),
    who: trimmed(who),
    act: trimmed(act),
    result: result ?? undefined,
    cluster: trimmed(cluster),
    path: trimmed(path)?.replace(/(.)\/+$/, '$1'),
    from: periodStartOf(since, now),
  };
}

export function AuditPage({ valueChange }: Pick<LineDialogProps, 'valueChange'>) {
  const t = useTranslations('audit');
  const url = useAuditUrlState();
  const filters = filtersOf(url, useNow());
  const audit = useReadOnce(useAudit(filters));
  const lines = useMemo(() => withoutFinishedStarts(audit.data?.pages.flat() ?? []), [audit.data]);
  const [opened, setOpened] = useState<AuditLineView | null>(null);
  return (
    <Page>
      <PageHeader title={t('title')} hint={t('about')}>
        <DownloadMenu filters={filters} />
      </PageHeader>
      <AuditFilter {...url} />
      {audit.data === undefined ? (
        audit.error !== null ? (
          <ErrorState error={audit.error} onRetry={() => void audit.refetch()} />
        ) : (
          <Skeleton className="h-96" />
        )
      ) : (
        <Panel flush>
          {audit.error !== null && <ErrorNote error={audit.error} onRetry={() => void audit.refetch()} />}
          {lines.length === 0 ? (
            <EmptyState
              title={url.isFiltered ? t('noMatch') : t('none')}
              actions={url.isFiltered && <Button onClick={url.clear}>{t('clear')}</Button>}
            >
              {url.isFiltered ? t('noMatchNext') : t('noneNext')}
            </EmptyState>
          ) : (
            <LineList lines={lines} onOpen={setOpened} />
          )}
          {lines.length > 0 && (
            <footer className="flex items-center justify-between border-t border-line px-3 py-2 text-xs text-ink-3">
              {t('shown', { count: lines.length })}
              {audit.hasNextPage && (
                <Button busy={audit.isFetchingNextPage} onClick={() => void audit.fetchNextPage()}>
                  {t('more')}
                </Button>
              )}
            </footer>
          )}
        </Panel>
      )}
      {opened !== null && (
        <LineDialog
          line={opened}
          valueChange={valueChange}
          onWho={url.setWho}
          onClose={() => setOpened(null)}
        />
      )}
    </Page>
  );
}

/** Downloads all entries that match the filters, not only those on the page. */
function DownloadMenu({ filters }: { readonly filters: AuditFilters }) {
  const t = useTranslations('audit');
  const save = (format: 'jsonl' | 'csv') =>
    window.location.assign(apiUrl('GET audit', { query: { ...filters, limit: 'all', format } }));
  return (
    <Menu align="end" trigger={<Button icon={Download}>{t('download')}</Button>}>
      <MenuItem onSelect={() => save('jsonl')}>{t('asJson')}</MenuItem>
      <MenuItem onSelect={() => save('csv')}>{t('asCsv')}</MenuItem>
    </Menu>
  );
}
