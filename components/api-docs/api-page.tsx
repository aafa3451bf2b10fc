'use client';

import { FileJson } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { clusterOptions, isSafeDefault } from '@/components/ui/cluster-options';
import { Select } from '@/components/ui/select';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { CopyLine } from '@/components/ui/values';
import type { ApiDescription } from '@/lib/api/description';
import type { Messages } from '@/lib/i18n/messages';
import { apiUrl } from '@/lib/queries/api';
import { useClusters } from '@/lib/queries/clusters';
import { useDescription } from '@/lib/queries/description';
import { basePath } from '@/lib/queries/paths';
import type { Call } from './code';
import { RouteDetails } from './route-details';

function callsOf({ paths }: ApiDescription): Call[] {
  return Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]) => ({
      method: method.toUpperCase(),
      path,
      operation,
    })),
  );
}

type Topic = keyof Messages['apiDocs']['topics'];

const topicOf = ({ operation }: Call): Topic => operation['x-topic'] as Topic;

export function ApiPage() {
  const t = useTranslations('apiDocs');
  const { data, error, refetch } = useDescription(useLocale());
  const calls = useMemo(() => (data === undefined ? [] : callsOf(data)), [data]);
  return (
    <Page>
      <PageHeader title={t('title')} hint={t('about')}>
        <a href={apiUrl('GET openapi.json')} className={buttonClass()}>
          <FileJson aria-hidden size={14} />
          {t('file')}
        </a>
      </PageHeader>
      {data !== undefined ? (
        <Routes calls={calls} />
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <Skeleton className="h-96" />
      )}
    </Page>
  );
}

function Routes({ calls }: { readonly calls: readonly Call[] }) {
  const t = useTranslations('apiDocs');
  const clusters = useClusters().data?.clusters ?? [];
  const [chosen, setChosen] = useState<string | null>(null);
  const [filter, setFilter] = useState('');
  // The examples include writes, and people run them as they are.
  const cluster = chosen ?? (clusters.find(isSafeDefault) ?? clusters[0])?.id;
  const target = { origin: `${window.location.origin}${basePath}`, cluster };
  const words = filter.toLowerCase().split(/\s+/);
  const found = calls.filter(({ method, path, operation }) => {
    const text =
      `${method} ${path} ${operation.summary} ${t(`topics.${operation['x-topic'] as Topic}`)}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const groups = [...new Set(found.map(topicOf))].map((topic) => ({
    topic,
    title: t(`topics.${topic}`),
    calls: found.filter((call) => topicOf(call) === topic),
  }));
  const needsToken = calls.some(({ operation }) => operation.security.length > 0);
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 text-sm text-ink-2">
        {needsToken ? t('token') : t('noToken')}
        {needsToken && <CopyLine line="export ZOODECK_TOKEN='zdk_…'" what={t('variable')} />}
      </div>
      <div className="flex flex-wrap gap-2">
        <SearchInput
          label={t('filter')}
          value={filter}
          className="w-full sm:w-72"
          onChange={(event) => setFilter(event.target.value)}
        />
        {clusters.length > 1 && (
          <Select
            label={t('cluster')}
            value={cluster ?? null}
            options={clusterOptions(clusters, 'plain')}
            onChange={setChosen}
          />
        )}
      </div>
      {found.length === 0 && <EmptyState title={t('none', { filter })} />}
      <div className="flex items-start gap-4">
        <nav aria-label={t('topicsLabel')} className="sticky top-3 hidden w-52 shrink-0 flex-col lg:flex">
          {groups.map(({ topic, title }) => (
            <a
              key={topic}
              href={`#${topic}`}
              className="flex h-7 items-center rounded-base px-2 text-ink-2 hover:bg-hover hover:text-ink"
            >
              {title}
            </a>
          ))}
        </nav>
        <div className="flex min-w-0 grow flex-col gap-3">
          {groups.map((group) => (
            <div key={group.topic} id={group.topic} className="scroll-mt-3">
              <Panel flush title={group.title} note={group.calls.length}>
                <ul>
                  {group.calls.map((call) => (
                    <li key={call.operation.operationId} className="border-b border-line last:border-b-0">
                      <RouteDetails call={call} place={target} />
                    </li>
                  ))}
                </ul>
              </Panel>
            </div>
          ))}
        </div>
      </div>
    </div>
  );
}
