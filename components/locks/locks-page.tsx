'use client';

import { Lock } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { OnRequest, ReadButton } from '@/components/ui/on-request';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { ReadAgo, ReadingNotes } from '@/components/ui/reading-notes';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { ReadingSource } from '@/lib/api/reading';
import { ownReadBytesMax } from '@/lib/base/readings';
import { useCluster } from '@/lib/queries/clusters';
import { useLockList, useLocks, useStartLockScan } from '@/lib/queries/locks';
import { useReadOnOpen, useSessionsBytes } from '@/lib/queries/read-on-open';
import { useReadSessions, useSessions } from '@/lib/queries/sessions';
import { PathForm } from './path-form';
import type { LockRelease } from './release';
import { useLocksUrlState } from './use-locks-url-state';

const loading = () => <Skeleton className="h-48" />;
const LockQueues = dynamic(() => import('./lock-queues').then((module) => module.LockQueues), {
  ssr: false,
  loading,
});
const LockList = dynamic(() => import('./lock-list').then((module) => module.LockList), {
  ssr: false,
  loading,
});
const ReleaseDialog = dynamic(() => import('./release').then((module) => module.ReleaseDialog), {
  ssr: false,
});
const ScanPanel = dynamic(() => import('./scan-panel').then((module) => module.ScanPanel), {
  ssr: false,
  loading,
});

export function LocksPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('locks');
  const words = useTranslations('sessions');
  const url = useLocksUrlState();
  const [release, setRelease] = useState<LockRelease | null>(null);
  const view = useCluster(cluster);
  const sessions = useSessions(cluster);
  const read = useReadSessions(cluster);
  const bytes = useSessionsBytes(cluster);
  const needsConfirmation = useReadOnOpen(read, cluster, sessions.isPending ? undefined : bytes);
  const readPrompt = useReadPrompt(bytes);
  const start = useStartLockScan(cluster);
  const scan = (path: string) => start.mutate(path, { onSuccess: ({ id }) => url.setScan(id) });
  const onRelease = view?.refusesChanges === null ? setRelease : null;
  const reading = sessions.data?.reading ?? null;
  const isList = url.path === null;
  return (
    <Page>
      <PageHeader
        title={<Term id="lock">{t('title')}</Term>}
        note={isList && reading !== null && <ReadAgo at={reading.at} />}
      >
        {isList && <ReadButton read={read} again={!needsConfirmation || reading !== null} text={words} />}
      </PageHeader>
      <div className="flex flex-col gap-3">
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
            <OnRequest query={sessions} read={read} prompt={needsConfirmation ? readPrompt : null}>
              {reading !== null && (
                <AllLocks
                  cluster={cluster}
                  sources={reading.sources}
                  onOpen={url.setPath}
                  onRelease={onRelease}
                />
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

/** Returns the prompt that the page shows before an expensive read. */
function useReadPrompt(bytes: number | null | undefined): { icon: typeof Lock; title: string; next: string } {
  const t = useTranslations('locks');
  const words = useTranslations('sessions');
  const { locale } = useDisplay();
  const sizes = { size: formatBytes(bytes ?? 0, locale), limit: formatBytes(ownReadBytesMax, locale) };
  return { icon: Lock, title: t('notRead'), next: bytes === null ? words('cost') : words('large', sizes) };
}

interface AllLocksProps {
  readonly cluster: string;
  readonly sources: readonly ReadingSource[];
  readonly onOpen: (path: string) => void;
  readonly onRelease: ((release: LockRelease) => void) | null;
}

function AllLocks({ cluster, sources, onOpen, onRelease }: AllLocksProps) {
  const t = useTranslations('locks');
  const { data, error, refetch } = useLockList(cluster, true);
  if (data === undefined)
    return error === null ? loading() : <ErrorState error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <ReadingNotes sources={sources} />
      {data.at === null ? (
        <EmptyState icon={Lock} title={t('untold')}>
          {t('untoldNext')}
        </EmptyState>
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
  const { data, error, refetch } = useLocks(cluster, path);
  const refresh = () => {
    void refetch();
    props.onRefresh();
  };
  if (data !== undefined) return <LockQueues {...props} locks={data} onRefresh={refresh} />;
  return error === null ? loading() : <ErrorState error={error} subject={path} onRetry={refresh} />;
}
