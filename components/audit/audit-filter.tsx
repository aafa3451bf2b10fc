'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Input, SearchInput } from '@/components/ui/input';
import { clusterOptions } from '@/components/ui/cluster-options';
import { Select } from '@/components/ui/select';
import { useClusters } from '@/lib/queries/clusters';
import { useAuditActions } from './action-names';
import { auditPeriods } from './periods';
import type { AuditUrlState } from './use-audit-url-state';

const results = ['done', 'partial', 'started', 'refused', 'failed', 'unknown'] as const;
const all = '*';

export function AuditFilter({ query, isFiltered, set, clear }: AuditUrlState) {
  const t = useTranslations('audit');
  const clusters = useClusters().data?.clusters ?? [];
  const optional = (value: string): string | null => (value === all ? null : value);
  const acts = useAuditActions();
  return (
    <div role="search" aria-label={t('search')} className="mb-3 flex flex-wrap gap-2">
      <SearchInput
        label={t('search')}
        value={query.q}
        className="w-full sm:w-56"
        onChange={(event) => set({ q: event.target.value })}
      />
      <Input
        aria-label={t('who')}
        placeholder={t('who')}
        value={query.who}
        className="sm:!w-40"
        onChange={(event) => set({ who: event.target.value })}
      />
      <Input
        mono
        aria-label={t('path')}
        placeholder={t('path')}
        value={query.path}
        className="sm:!w-44"
        onChange={(event) => set({ path: event.target.value })}
      />
      <Select
        label={t('act')}
        value={query.act ?? all}
        options={[{ value: all, label: t('anyAct') }, ...acts]}
        onChange={(act) => set({ act: optional(act) })}
      />
      <Select
        label={t('result')}
        value={query.result ?? all}
        options={[
          { value: all, label: t('anyResult') },
          ...results.map((result) => ({
            value: result as string,
            label: result === 'failed' ? t('failedOrPartial') : t(`results.${result}`),
          })),
        ]}
        onChange={(result) => set({ result: results.find((one) => one === result) ?? null })}
      />
      {clusters.length > 1 && (
        <Select
          label={t('cluster')}
          value={query.cluster ?? all}
          options={[{ value: all, label: t('anyCluster') }, ...clusterOptions(clusters, 'plain')]}
          onChange={(cluster) => set({ cluster: optional(cluster) })}
        />
      )}
      <Select
        label={t('since')}
        value={query.since}
        options={auditPeriods.map((period) => ({ value: period, label: t(`periods.${period}`) }))}
        onChange={(since) => set({ since })}
      />
      {isFiltered && (
        <Button tone="quiet" onClick={clear}>
          {t('clear')}
        </Button>
      )}
    </div>
  );
}
