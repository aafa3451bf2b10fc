'use client';

import { Eye } from 'lucide-react';
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Button } from '@/components/ui/button';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ErrorNote } from '@/components/ui/states';
import type { SubtreeClients } from '@/lib/api/acl-change';
import { visibleName } from '@/lib/base/visible-name';
import { useJobClients } from '@/lib/queries/jobs';
import { usePermissions } from '@/lib/queries/permissions';

interface AclClientsProps {
  readonly cluster: string;
  readonly id: string;
  readonly paths: readonly string[];
}

/** Names the clients that a change of ACLs may lock out, and says what the console cannot know about them. */
export function AclClients({ cluster, id, paths }: AclClientsProps) {
  const t = useTranslations('jobs.aclChange.clients');
  const jobs = useTranslations('jobs');
  const heading = useId();
  const may = usePermissions(cluster);
  const isAllowed = paths.every((path) => may.below('clients', path));
  const [isThorough, setThorough] = useState(false);
  const { data, error, isFetching, refetch } = useJobClients(cluster, id, isThorough, isAllowed);
  const clients = data?.clients;
  return (
    <section aria-labelledby={heading} className="flex flex-col items-stretch gap-1 text-sm">
      <h3 id={heading} className="font-medium">
        {t('title')}
      </h3>
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      {clients === undefined && error === null && (
        <p className="text-ink-2">{t(isAllowed ? 'loading' : 'forbidden')}</p>
      )}
      {data !== undefined && clients !== undefined && (
        <>
          <ClientList cluster={cluster} clients={clients} />
          <p className="text-xs text-ink-3">
            {t('limits')} {!clients.hasHistory && t('noHistory')} {data.coverage === 'none' && t('noWatches')}
          </p>
          {(isThorough || data.coverage !== 'none') && (
            <ReadingNotes sources={data.sources} coverage={data.coverage} />
          )}
          <Button
            icon={Eye}
            busy={isFetching}
            title={jobs('effects.cost')}
            className="self-start"
            onClick={() => (isThorough ? void refetch() : setThorough(true))}
          >
            {t('read')}
          </Button>
        </>
      )}
    </section>
  );
}

function ClientList({ cluster, clients }: { readonly cluster: string; readonly clients: SubtreeClients }) {
  const t = useTranslations('jobs.aclChange.clients');
  const { total, unidentified, listed } = clients;
  if (total === 0) return <p className="text-ink-2">{t('none')}</p>;
  return (
    <>
      <p className="text-ink-2">
        {t('count', { count: total })} {total > listed.length && t('shown', { count: listed.length })}{' '}
        {unidentified > 0 && (
          <span className="text-warn-text">{t('unidentified', { count: unidentified })}</span>
        )}
      </p>
      <ul className="max-h-32 overflow-auto text-xs">
        {listed.map((client) => (
          <li key={client.session} className="flex flex-wrap items-center gap-x-3 py-1">
            <ClientName cluster={cluster} session={client.session} address={client.address} />
            <span className="min-w-0 wrap-anywhere">
              {client.user === null ? t('unknown') : t('identity', { user: visibleName(client.user) })}
            </span>
            {(['ephemerals', 'watches', 'writes'] as const).map(
              (use) =>
                client[use] > 0 && (
                  <span key={use} className="text-ink-3">
                    {t(use, { count: client[use] })}
                  </span>
                ),
            )}
          </li>
        ))}
      </ul>
    </>
  );
}
