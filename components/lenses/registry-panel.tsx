'use client';

import { SearchX } from 'lucide-react';
import { useDeferredValue } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Panel, Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Num } from '@/components/ui/values';
import { registryViews } from '@/lib/base/registry-filter';
import { useRegistry } from '@/lib/queries/lenses';
import { RegistryTable } from './registry-tables';
import type { SystemsUrlState } from './use-systems-url-state';

interface RegistryPanelProps {
  readonly cluster: string;
  readonly root: string;
  readonly url: SystemsUrlState;
}

/** Lists Dubbo's providers and consumers: by interface, by application, by host, or one by one. */
export function RegistryPanel({ cluster, root, url }: RegistryPanelProps) {
  const t = useTranslations('lenses.registry');
  const filter = useDeferredValue(url.filter);
  const { data, error, refetch, isPlaceholderData } = useRegistry(cluster, root, url.view, filter);
  const shown = data === undefined ? 0 : data.interfaces.length + data.groups.length + data.entries.length;
  const total = data?.totals[data.view] ?? 0;
  const options = registryViews.map((value) => ({
    value,
    label: (
      <>
        {t(`views.${value}`)} {data !== undefined && <Num value={data.totals[value]} />}
      </>
    ),
  }));
  return (
    <Panel flush>
      <div className="border-b border-line px-3 py-1.5">
        <h2 className="sr-only">{t('title')}</h2>
        <Segmented
          label={t('view')}
          value={url.view}
          onChange={url.setView}
          options={options}
          className="whitespace-nowrap max-sm:h-auto max-sm:flex-wrap max-sm:*:h-6"
        />
      </div>
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} className="m-3" />}
      {data === undefined && error === null && <Skeleton className="m-3 h-40" />}
      <div role="status" className="border-b border-line px-3 py-1.5 text-xs text-warn-text empty:hidden">
        {shown < total && <p>{t('cut', { shown, total })}</p>}
        {data?.isComplete === false && <p>{t('incomplete')}</p>}
      </div>
      {data !== undefined && (
        <div
          aria-busy={isPlaceholderData}
          className={cx(isPlaceholderData && 'opacity-60 transition-opacity delay-300')}
        >
          {shown > 0 ? (
            <RegistryTable cluster={cluster} root={root} listing={data} />
          ) : filter === '' ? (
            <EmptyState title={t('empty')} />
          ) : (
            <EmptyState
              icon={SearchX}
              title={t('noMatch', { text: filter })}
              className="wrap-anywhere"
              actions={<Button onClick={() => url.find({ system: 'dubbo', root }, '')}>{t('clear')}</Button>}
            >
              {t('noMatchNext')}
            </EmptyState>
          )}
        </div>
      )}
    </Panel>
  );
}
