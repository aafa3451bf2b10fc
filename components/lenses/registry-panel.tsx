'use client';

import { SearchX } from 'lucide-react';
import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Panel, Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Num } from '@/components/ui/values';
import type { RegistryListing } from '@/lib/api/lenses';
import { registryViews } from '@/lib/api/applications/registry-filter';
import { useRegistry } from '@/lib/queries/lenses';
import { RegistryTable } from './registry-tables';
import type { SystemsUrlState } from './use-systems-url-state';

interface RegistryPanelProps {
  readonly cluster: string;
  readonly root: string;
  readonly url: SystemsUrlState;
}

/** Rendering more takes long enough to delay typing, so the user asks for them. */
const firstRows = 100;
/** Until the user pauses, only the rows in view are rendered. */
const typing = { rows: 20, pauseMs: 400 };

function useIsTyping(filter: string): boolean {
  const [settled, setSettled] = useState(filter);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(filter), typing.pauseMs);
    return () => clearTimeout(timer);
  }, [filter]);
  return settled !== filter;
}

/** Follows the typed search at once, with one request at a time. Its rows render without delaying the next key. */
function useListing(cluster: string, root: string, url: SystemsUrlState) {
  const [asked, setAsked] = useState({ view: url.view, filter: url.filter });
  const { data, error, refetch, isPlaceholderData } = useRegistry(cluster, root, asked.view, asked.filter);
  const isOutdated = asked.view !== url.view || asked.filter !== url.filter;
  if (isOutdated && !isPlaceholderData) setAsked({ view: url.view, filter: url.filter });
  const all = useDeferredValue(data);
  return { ...asked, all, error, refetch, isPlaceholderData: isPlaceholderData || all !== data };
}

const rowCountOf = ({ interfaces, groups, entries }: RegistryListing): number =>
  interfaces.length + groups.length + entries.length;

const firstOf = (listing: RegistryListing, count: number): RegistryListing => ({
  ...listing,
  interfaces: listing.interfaces.slice(0, count),
  groups: listing.groups.slice(0, count),
  entries: listing.entries.slice(0, count),
});

/** Lists Dubbo's providers and consumers: by interface, by application, by host, or one by one. */
export function RegistryPanel({ cluster, root, url }: RegistryPanelProps) {
  const t = useTranslations('lenses.registry');
  const { view, filter, all, error, refetch, isPlaceholderData } = useListing(cluster, root, url);
  const [expanded, setExpanded] = useState<string | null>(null);
  const isExpanded = expanded === `${view} ${filter}`;
  const rowsMax = isExpanded ? Infinity : firstRows;
  const rendered = useDeferredValue(useIsTyping(url.filter) ? typing.rows : rowsMax);
  const data = useMemo(() => all && firstOf(all, rendered), [all, rendered]);
  const loaded = all === undefined ? 0 : rowCountOf(all);
  const shown = Math.min(loaded, rowsMax);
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
      <div role="status" className="border-b border-line px-3 py-1.5 text-xs text-ink-2 empty:hidden">
        {shown < total && (
          <p>
            {t('cut', { shown, total })}{' '}
            {shown < loaded && (
              <button type="button" className="link" onClick={() => setExpanded(`${view} ${filter}`)}>
                {t('show', { count: loaded })}
              </button>
            )}
          </p>
        )}
        {data?.isComplete === false && <p>{t('incomplete')}</p>}
      </div>
      {data !== undefined && (
        <div
          aria-busy={isPlaceholderData}
          className={cx(isPlaceholderData && 'opacity-60 transition-opacity delay-300')}
        >
          {shown > 0 ? (
            <RegistryTable cluster={cluster} root={root} listing={data} />
          ) : isPlaceholderData ? (
            <Skeleton className="m-3 h-32" />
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
