'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ErrorNote } from '@/components/ui/states';
import type { ClientResponse } from '@/lib/api/clients';
import type { TruncatedPaths } from '@/lib/api/sessions';
import { pagePaths } from '@/lib/queries/paths';
import { useReadOnOpen, useWatchesBytes } from '@/lib/queries/read-on-open';
import { useReadWatches } from '@/lib/queries/watches';
import { SessionFactList } from '../facts';
import { PathList } from '../path-list';
import { ConnectionFacts } from '../session-facts';
import { ClientIdentity } from './client-identity';
import { ClientLocks, ClientSessions } from './client-tables';
import { SessionSummary } from './session-state';

export type ClientKey = { readonly session: string } | { readonly address: string };

interface ClientProps {
  readonly cluster: string;
  readonly client: ClientResponse;
}

export interface ClientBodyProps extends ClientProps {
  readonly changes: (client: ClientKey) => ReactNode;
}

export function ClientBody({ cluster, client, changes }: ClientBodyProps) {
  const t = useTranslations('clients.page');
  const words = useTranslations('sessions.detail');
  const { session, address, head } = client;
  const row = session === null ? null : (client.sessions[0]?.row ?? null);
  const key = session === null ? { address: address ?? '' } : { session };
  const filter = session === null ? { client: address ?? '' } : { session };
  return (
    <div className="flex flex-col gap-3">
      <Summary cluster={cluster} client={client} />
      {head !== null && <ReadingNotes sources={head.sources} coverage={head.coverage} />}
      <div className="grid items-start gap-3 lg:grid-cols-[minmax(0,1fr)_360px]">
        <div className="flex min-w-0 flex-col gap-3">
          {session === null && client.total > 0 && <ClientSessions cluster={cluster} client={client} />}
          {client.locksTotal > 0 && <ClientLocks cluster={cluster} client={client} />}
          <PathPanel cluster={cluster} title={words('ephemerals')} paths={client.ephemerals} />
          <Panel
            flush
            title={t('changes')}
            actions={
              <Link href={pagePaths.changes(cluster, undefined, filter)} className="link text-xs">
                {t('allChanges')}
              </Link>
            }
          >
            {changes(key)}
          </Panel>
          <PathPanel cluster={cluster} title={words('watches')} paths={client.watches} />
        </div>
        <div className="flex min-w-0 flex-col gap-3">
          <Panel flush title={t('identity')}>
            <ClientIdentity cluster={cluster} client={client} />
          </Panel>
          {row !== null && (
            <Panel flush title={t('connection')}>
              <SessionFactList>
                <ConnectionFacts cluster={cluster} session={row} readAt={head?.at ?? null} />
              </SessionFactList>
            </Panel>
          )}
        </div>
      </div>
    </div>
  );
}

/** States the client's condition and counts, so that empty lists need no panels. */
function Summary({ cluster, client }: ClientProps) {
  const t = useTranslations('clients.summary');
  const words = useTranslations('sessions');
  const { sessions, current, total, ephemerals, watches } = client;
  const read = useReadWatches(cluster);
  const bytes = useWatchesBytes(cluster);
  const needsConfirmation = useReadOnOpen(read, cluster, current > 0 ? bytes : undefined);
  const bound = ({ isComplete }: TruncatedPaths, count: string) =>
    isComplete ? count : words('atLeast', { count });
  const counts = [
    ephemerals !== null && bound(ephemerals, t('ephemerals', { count: ephemerals.total })),
    ephemerals !== null && bound(ephemerals, t('locks', { count: client.locksTotal })),
    watches !== null && bound(watches, t('watches', { count: watches.total })),
  ];
  return (
    <div className="flex flex-col items-start gap-1">
      <p className="text-md">
        {client.session === null ? (
          t(client.head?.coverage === 'complete' ? 'address' : 'addressSeen', {
            current,
            earlier: total - current,
          })
        ) : (
          <SessionSummary session={sessions[0]!} />
        )}
      </p>
      {current > 0 && <p className="min-h-5 text-ink-2">{counts.filter(Boolean).join(' · ')}</p>}
      {needsConfirmation && (
        <Button busy={read.isPending} title={words('watches.cost')} onClick={() => read.mutate()}>
          {words('detail.readWatches')}
        </Button>
      )}
      {read.error !== null && <ErrorNote error={read.error} />}
    </div>
  );
}

function PathPanel(props: {
  readonly cluster: string;
  readonly title: string;
  readonly paths: TruncatedPaths | null;
}) {
  const { cluster, title, paths } = props;
  if (paths === null || paths.total === 0) return null;
  return (
    <Panel flush title={title}>
      <div className="relative max-h-72 overflow-auto px-3 py-1.5">
        <PathList cluster={cluster} paths={paths} />
      </div>
    </Panel>
  );
}
