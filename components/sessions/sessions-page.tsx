'use client';

import { SearchX, Users } from 'lucide-react';
import { useDeferredValue, useMemo, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { CheckOffNote } from '@/components/clients/check-off-note';
import { needsSetting } from '@/components/clients/needs-setting';
import { useFreshSessions } from '@/components/clients/use-fresh-sessions';
import { useNameSearch } from '@/components/clients/use-name-search';
import { Button, buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { useMemberNames } from '@/components/ui/member-names';
import { usePageReading } from '@/components/ui/page-reading';
import { formatNumber } from '@/lib/base/format';
import { Term } from '@/components/terms/term';
import { SearchInput } from '@/components/ui/input';
import { Link } from '@/components/ui/link';
import { OnRequest } from '@/components/ui/on-request';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { EmptyState } from '@/components/ui/states';
import type { SessionsReading } from '@/lib/api/sessions';
import { hasAnswer } from '@/lib/api/member-facts/reading-costs';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { useSessions } from '@/lib/queries/sessions';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { matchingSessions } from './session-rows';
import { useSessionsUrlState, type SessionsUrlState } from './use-sessions-url-state';

const loading = () => <Skeleton className="m-3 h-80" />;
const SessionTable = lazyComponent(() => import('./session-table').then((module) => module.SessionTable));
const HostTable = lazyComponent(() => import('./host-table').then((module) => module.HostTable));
const SessionDetail = lazyComponent(() => import('./session-detail').then((module) => module.SessionDetail));
const WatchesView = lazyComponent(() => import('./watches-view').then((module) => module.WatchesView));
const LabelsView = lazyComponent(() => import('./labels/labels-view').then((module) => module.LabelsView));

export function SessionsPage({ cluster, tabs }: { readonly cluster: string; readonly tabs: ReactNode }) {
  const t = useTranslations('frame');
  const url = useSessionsUrlState();
  const query = useSessions(cluster);
  const reading = query.data?.reading ?? null;
  const isList = url.view === 'clients' || url.view === 'hosts';
  const { read, needsConfirmation, refresh, prompt } = useFreshSessions(
    cluster,
    !query.isPending && url.view !== 'labels',
  );
  usePageReading(isList ? { at: reading?.at, ...refresh } : null);
  return (
    <Page>
      <PageHeader title={t('pages.clients')} />
      {tabs}
      {url.view === 'watches' && <WatchesView cluster={cluster} address={url} />}
      {url.view === 'labels' && <LabelsView cluster={cluster} />}
      {isList && (
        <div className="flex flex-col gap-3">
          <OnRequest query={query} read={read} prompt={needsConfirmation ? { ...prompt, icon: Users } : null}>
            {reading !== null && <SessionsBody cluster={cluster} reading={reading} url={url} />}
          </OnRequest>
          <CheckOffNote check="largeSessions" sessions={query.data} />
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
  const { nameOf } = useMemberNames();
  const { cluster, reading, url } = props;
  const t = useTranslations('sessions');
  const { locale } = useDisplay();
  const isPartial = !usePermissions(cluster).hasAll('clients');
  const filter = useDeferredValue(url.q);
  const { namesOf, isPending } = useNameSearch(cluster, filter);
  const rows = useMemo(
    () => matchingSessions(reading.sessions, filter, namesOf, nameOf),
    [reading, filter, namesOf, nameOf],
  );
  const number = (value: number) => formatNumber(value, locale);
  const counts = { shown: rows.length, total: reading.total };
  const all = reading.coverage === 'complete' ? 'countAll' : 'countAtLeast';
  const notes = (
    <ReadingNotes withAdvice subject="sessions" sources={reading.sources} coverage={reading.coverage} />
  );
  if (needsSetting(reading.sources)) return notes;
  return (
    <>
      {notes}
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
              {hasAnswer(reading) && (
                <Term id="session">{t(rows.length === reading.total ? all : 'count', counts)}</Term>
              )}
            </span>
          </div>
          {rows.length === 0 && isPending ? (
            loading()
          ) : rows.length === 0 ? (
            <NoSessions
              cluster={cluster}
              filter={filter}
              total={reading.total}
              answered={hasAnswer(reading)}
              isPartial={isPartial}
              onClear={() => url.setQ('')}
            />
          ) : url.view === 'hosts' ? (
            <HostTable cluster={cluster} rows={rows} sort={url.sort} onSort={url.setSort} />
          ) : (
            <SessionTable
              cluster={cluster}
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
  readonly cluster: string;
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
      <EmptyState icon={Users} title={props.answered ? t('none') : t('notLoaded')}>
        {!props.answered ? t('notLoadedNext') : t(props.isPartial ? 'nonePart' : 'noneNext')}
      </EmptyState>
    );
  }
  // A short number is more likely a part of an address or a name.
  const id = props.filter.trim().length >= 10 ? parseSessionId(props.filter) : null;
  return (
    <EmptyState
      icon={SearchX}
      title={<span className="wrap-anywhere">{t('noMatch', { filter: props.filter })}</span>}
      actions={
        <>
          <Button onClick={props.onClear}>{t('clear')}</Button>
          {id !== null && (
            <Link
              href={pagePaths.client(props.cluster, { session: formatSessionId(id) })}
              className={buttonClass()}
            >
              {t('detail.openClient')}
            </Link>
          )}
        </>
      }
    >
      {t('noMatchNext')}
    </EmptyState>
  );
}
