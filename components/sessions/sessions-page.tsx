'use client';

import { SearchX, Users } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { Term } from '@/components/terms/term';
import { SearchInput } from '@/components/ui/input';
import { OnRequest, ReadButton } from '@/components/ui/on-request';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { EmptyState } from '@/components/ui/states';
import type { SessionsReading } from '@/lib/api/sessions';
import { ownReadBytesMax } from '@/lib/base/readings';
import { usePermissions } from '@/lib/queries/permissions';
import { useReadOnOpen, useSessionsBytes } from '@/lib/queries/read-on-open';
import { useReadSessions, useSessions } from '@/lib/queries/sessions';
import { ReadAgo, ReadingNotes } from '@/components/ui/reading-notes';
import { matchingSessions } from './session-rows';
import {
  sessionViews,
  useSessionsUrlState,
  type SessionsUrlState,
  type SessionView,
} from './use-sessions-url-state';

const loading = () => <Skeleton className="m-3 h-80" />;
const SessionTable = dynamic(() => import('./session-table').then((module) => module.SessionTable), {
  ssr: false,
  loading,
});
const HostTable = dynamic(() => import('./host-table').then((module) => module.HostTable), {
  ssr: false,
  loading,
});
const SessionDetail = dynamic(() => import('./session-detail').then((module) => module.SessionDetail), {
  ssr: false,
});
const WatchesView = dynamic(() => import('./watches-view').then((module) => module.WatchesView), {
  ssr: false,
  loading,
});

export function SessionsPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('sessions');
  const url = useSessionsUrlState();
  const query = useSessions(cluster);
  const read = useReadSessions(cluster);
  const reading = query.data?.reading ?? null;
  const isWatches = url.view === 'watches';
  const { locale } = useDisplay();
  const bytes = useSessionsBytes(cluster);
  const needsConfirmation = useReadOnOpen(read, cluster, query.isPending || isWatches ? undefined : bytes);
  const sizes = { size: formatBytes(bytes ?? 0, locale), limit: formatBytes(ownReadBytesMax, locale) };
  return (
    <Page>
      <PageHeader
        title={<Term id="session">{t('title')}</Term>}
        note={!isWatches && reading !== null && <ReadAgo at={reading.at} />}
      >
        <Segmented<SessionView>
          label={t('views.label')}
          value={url.view}
          onChange={url.setView}
          options={sessionViews.map((value) => ({ value, label: t(`views.${value}`) }))}
        />
        {!isWatches && <ReadButton read={read} again={!needsConfirmation || reading !== null} text={t} />}
      </PageHeader>
      {isWatches ? (
        <WatchesView cluster={cluster} address={url} />
      ) : (
        <div className="flex flex-col gap-3">
          <OnRequest
            query={query}
            read={read}
            prompt={
              needsConfirmation
                ? { icon: Users, title: t('notRead'), next: bytes === null ? t('cost') : t('large', sizes) }
                : null
            }
          >
            {reading !== null && <SessionsBody cluster={cluster} reading={reading} url={url} />}
          </OnRequest>
        </div>
      )}
    </Page>
  );
}

function SessionsBody(props: {
  readonly cluster: string;
  readonly reading: SessionsReading;
  readonly url: SessionsUrlState;
}) {
  const { cluster, reading, url } = props;
  const t = useTranslations('sessions');
  const { locale } = useDisplay();
  const isPartial = !usePermissions(cluster).hasAll('clients');
  const filter = useDeferredValue(url.q);
  const rows = useMemo(() => matchingSessions(reading.sessions, filter), [reading, filter]);
  const number = (value: number) => formatNumber(value, locale);
  const counts = { shown: number(rows.length), total: number(reading.total) };
  return (
    <>
      <ReadingNotes sources={reading.sources} />
      <div className={cx('grid items-start gap-3', url.id !== null && 'lg:grid-cols-[minmax(0,1fr)_360px]')}>
        <div className="min-w-0 overflow-clip rounded-base border border-line bg-surface">
          <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
            <SearchInput
              label={t('search')}
              value={url.q}
              onChange={(event) => url.setQ(event.target.value)}
              className="w-full max-w-80"
            />
            <span role="status" className="tnum text-xs text-ink-3">
              {t('count', counts)}
            </span>
          </div>
          {rows.length === 0 ? (
            <NoSessions
              filter={filter}
              total={reading.total}
              answered={reading.sources.some(({ fault }) => fault === null)}
              isPartial={isPartial}
              onClear={() => url.setQ('')}
            />
          ) : url.view === 'hosts' ? (
            <HostTable
              rows={rows}
              sort={url.sort}
              onSort={url.setSort}
              onOpen={(host) => url.showHost(host ?? '')}
            />
          ) : (
            <SessionTable
              rows={rows}
              sort={url.sort}
              onSort={url.setSort}
              openId={url.id}
              onOpen={url.setId}
            />
          )}
          {reading.sessions.length < reading.total && (
            <p className="border-t border-line px-3 py-1.5 text-xs text-ink-3">
              {t('cut', { shown: number(reading.sessions.length), total: number(reading.total) })}
            </p>
          )}
        </div>
        {url.id !== null && (
          <div className="order-first min-w-0 lg:order-none">
            <SessionDetail cluster={cluster} id={url.id} onClose={() => url.setId(null)} />
          </div>
        )}
      </div>
    </>
  );
}

function NoSessions(props: {
  readonly filter: string;
  readonly total: number;
  readonly answered: boolean;
  /** Whether the user may see only the clients of some znodes. */
  readonly isPartial: boolean;
  readonly onClear: () => void;
}) {
  const t = useTranslations('sessions');
  if (props.total === 0) {
    return (
      <EmptyState icon={Users} title={props.answered ? t('none') : t('untold')}>
        {!props.answered ? t('untoldNext') : t(props.isPartial ? 'nonePart' : 'noneNext')}
      </EmptyState>
    );
  }
  return (
    <EmptyState
      icon={SearchX}
      title={t('noMatch', { filter: props.filter })}
      actions={<Button onClick={props.onClear}>{t('clear')}</Button>}
    >
      {t('noMatchNext')}
    </EmptyState>
  );
}
