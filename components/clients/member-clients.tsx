'use client';

import { Users } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { OnRequest } from '@/components/ui/on-request';
import { Panel } from '@/components/ui/panel';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { ReadAt } from '@/components/ui/read-at';
import { CompactEmptyState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Num, Since, Unknown } from '@/components/ui/values';
import type { SessionRow, SessionsReading } from '@/lib/api/sessions';
import { useSeesClients } from '@/lib/queries/client-names';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { useSessions } from '@/lib/queries/sessions';
import { ClientName } from './client-name';
import { useFreshSessions } from './use-fresh-sessions';

export interface MemberClientsProps {
  readonly cluster: string;
  /** `host:port` */
  readonly member: string;
}

const rowsMax = 10;

/** A panel with the busiest clients of one member. It is left out for users who may not see clients. */
export function MemberClients(props: MemberClientsProps) {
  return useSeesClients(props.cluster) && <ClientsPanel {...props} />;
}

function ClientsPanel({ cluster, member }: MemberClientsProps) {
  const t = useTranslations('clients.member');
  const query = useSessions(cluster);
  const { read, needsConfirmation, refresh, prompt } = useFreshSessions(cluster, !query.isPending);
  const reading = query.data?.reading ?? null;
  const rows = reading?.sessions.filter((row) => row.member === member) ?? [];
  return (
    <Panel
      flush
      title={t('title')}
      note={rows.length > 0 && t('count', { count: rows.length })}
      actions={<ReadAt at={reading?.at} {...refresh} />}
    >
      <OnRequest
        query={query}
        read={read}
        prompt={needsConfirmation ? { ...prompt, icon: Users } : null}
        skeletonClassName="m-3 h-24"
      >
        {reading !== null && <ClientRows cluster={cluster} member={member} reading={reading} rows={rows} />}
      </OnRequest>
    </Panel>
  );
}

interface ClientRowsProps extends MemberClientsProps {
  readonly reading: SessionsReading;
  readonly rows: readonly SessionRow[];
}

function ClientRows({ cluster, member, reading, rows }: ClientRowsProps) {
  const t = useTranslations('clients.member');
  const words = useTranslations('sessions.columns');
  const seesAll = usePermissions(cluster).hasAll('clients');
  const sources = reading.sources.filter((source) => source.member === member);
  if (rows.length === 0 && sources.some(({ fault }) => fault !== null))
    return (
      <div className="p-3">
        <ReadingNotes withAdvice subject="sessions" sources={sources} />
      </div>
    );
  if (rows.length === 0)
    return (
      <CompactEmptyState
        icon={Users}
        title={t(seesAll && reading.sessions.length === reading.total ? 'none' : 'noneShown')}
      />
    );
  const count = (key: 'received' | 'queued' | 'ephemerals', phone?: 'hidden'): Column<SessionRow> => ({
    key,
    phone,
    head: words(key),
    numeric: true,
    cell: (row) => <Num value={row[key]} />,
  });
  const columns: readonly Column<SessionRow>[] = [
    {
      key: 'client',
      head: words('client'),
      className: 'w-1/2 max-w-0 min-w-40',
      cell: ({ id, address }) => <ClientName withAddress cluster={cluster} session={id} address={address} />,
    },
    count('received'),
    count('queued', 'hidden'),
    count('ephemerals'),
    {
      key: 'connected',
      head: words('connectedFor'),
      numeric: true,
      cell: ({ connectedAt }) => (connectedAt === null ? <Unknown /> : <Since at={connectedAt} />),
    },
  ];
  const busiest = [...rows]
    .sort((left, right) => (right.received ?? 0) - (left.received ?? 0))
    .slice(0, rowsMax);
  return (
    <>
      <Table label={t('title')} columns={columns} rows={busiest} rowKey={({ id }) => id} />
      {rows.length > rowsMax && (
        <p className="border-t border-line px-3 py-1.5 text-xs text-ink-3">
          {t('busiest', { count: rowsMax })}{' '}
          <Link href={pagePaths.sessions(cluster, { q: member })} className="link">
            {t('all')}
          </Link>
        </p>
      )}
    </>
  );
}
