'use client';

import { Lock } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { CheckOffNote } from '@/components/clients/check-off-note';
import { useFreshSessions } from '@/components/clients/use-fresh-sessions';
import { lazyComponent } from '@/components/ui/lazy';
import { OnRequest } from '@/components/ui/on-request';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { ClientsHead } from '@/lib/api/reading';
import { refusedWords } from '@/lib/api/member-facts/reading-costs';
import { useCluster } from '@/lib/queries/clusters';
import { useLockList, useLocks, useLockScan } from '@/lib/queries/locks';
import { useSessions } from '@/lib/queries/sessions';
import { PathForm } from './path-form';
import type { LockRelease } from './release';
import { useLocksUrlState } from './use-locks-url-state';

const loading = () => <Skeleton className="h-48" />;
const LockQueues = lazyComponent(() => import('./lock-queues').then((module) => module.LockQueues));
const LockList = lazyComponent(() => import('./lock-list').then((module) => module.LockList));
const ReleaseDialog = lazyComponent(() => import('./release').then((module) => module.ReleaseDialog));
const ScanPanel = lazyComponent(() => import('./scan-panel').then((module) => module.ScanPanel));

export function LocksPage({ cluster, tabs }: { readonly cluster: string; readonly tabs: ReactNode }) {
  const t = useTranslations('locks');
  const frame = useTranslations('frame');
  const url = useLocksUrlState();
  const [release, setRelease] = useState<LockRelease | null>(null);
  const view = useCluster(cluster);
  const sessions = useSessions(cluster);
  const { read, needsConfirmation, refresh, prompt } = useFreshSessions(cluster, !sessions.isPending);
  const { start } = useLockScan(cluster, null);
  const scan = (path: string) => start.mutate({ path }, { onSuccess: ({ id }) => url.setScan(id) });
  const onRelease = view?.refusesChanges === null ? setRelease : null;
  const reading = sessions.data?.reading ?? null;
  const isList = url.path === null;
  usePageReading(isList ? { at: reading?.at, ...refresh } : null);
  return (
    <Page>
      <PageHeader title={frame('pages.clients')} />
      {tabs}
      <div className="flex flex-col gap-3">
        <CheckOffNote check="locks" sessions={sessions.data} />
        {url.scan !== null && (
          <ScanPanel
            cluster={cluster}
            id={url.scan}
            shown={url.path}
            onOpen={url.setPath}
            onClose={() => url.setScan(null)}
          />
        )}
        {url.path !== null ? (
          <OneLock
            cluster={cluster}
            path={url.path}
            searched={url.scan !== null}
            onRefresh={() => needsConfirmation || read.mutate()}
            onBack={() => url.setPath(null)}
            onRelease={onRelease}
          />
        ) : (
          url.scan === null && (
            <OnRequest
              query={sessions}
              read={read}
              prompt={
                needsConfirmation ? { ...prompt, icon: Lock, title: t('notRead'), action: t('load') } : null
              }
            >
              {reading !== null && (
                <AllLocks cluster={cluster} head={reading} onOpen={url.setPath} onRelease={onRelease} />
              )}
            </OnRequest>
          )
        )}
        <PathForm
          key={url.path ?? ''}
          initial={url.path ?? '/'}
          searching={start.isPending}
          onShow={url.setPath}
          onScan={scan}
        />
        {start.error !== null && <ErrorNote error={start.error} />}
      </div>
      {release !== null && view !== undefined && (
        <ReleaseDialog
          cluster={view}
          release={release}
          onClose={() => setRelease(null)}
          onDone={() => {
            url.setPath(release.path);
            setRelease(null);
          }}
        />
      )}
    </Page>
  );
}

interface AllLocksProps {
  readonly cluster: string;
  readonly head: ClientsHead;
  readonly onOpen: (path: string) => void;
  readonly onRelease: ((release: LockRelease) => void) | null;
}

function AllLocks({ cluster, head, onOpen, onRelease }: AllLocksProps) {
  const t = useTranslations('locks');
  const { data, error, refetch } = useLockList(cluster, true);
  if (data === undefined)
    return error === null ? loading() : <ErrorState error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <ReadingNotes withAdvice subject="locks" sources={head.sources} coverage={head.coverage} />
      {data.at === null ? (
        refusedWords(head.sources).length === 0 && (
          <EmptyState icon={Lock} title={t('notLoaded')}>
            {t('notLoadedNext')}
          </EmptyState>
        )
      ) : (
        <LockList cluster={cluster} list={data} onOpen={onOpen} onRelease={onRelease} />
      )}
    </>
  );
}

function OneLock(props: {
  readonly cluster: string;
  readonly path: string;
  readonly searched: boolean;
  /** Reloads the sessions that own the lock's znodes. */
  readonly onRefresh: () => void;
  readonly onBack: () => void;
  readonly onRelease: ((release: LockRelease) => void) | null;
}) {
  const { cluster, path } = props;
  const { data, error, refetch, isFetching } = useLocks(cluster, path);
  const refresh = () => {
    void refetch();
    props.onRefresh();
  };
  if (data !== undefined) return <LockQueues {...props} locks={data} busy={isFetching} onRefresh={refresh} />;
  return error === null ? loading() : <ErrorState error={error} subject={path} onRetry={refresh} />;
}
