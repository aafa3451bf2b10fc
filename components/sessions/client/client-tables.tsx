'use client';

import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { MemberName } from '@/components/ui/member-name';
import { Panel } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { ClientResponse, ClientSession } from '@/lib/api/clients';
import { pagePaths } from '@/lib/queries/paths';
import { SessionState } from './session-state';

interface ClientTableProps {
  readonly cluster: string;
  readonly client: ClientResponse;
}

export function ClientSessions({ cluster, client }: ClientTableProps) {
  const t = useTranslations('clients.page');
  const words = useTranslations('sessions');
  const columns: readonly Column<ClientSession>[] = [
    {
      key: 'client',
      head: words('columns.client'),
      className: 'w-2/5 max-w-0 min-w-36',
      cell: ({ id, row }) => (
        <ClientName cluster={cluster} session={id} address={row?.address ?? client.address} />
      ),
    },
    { key: 'id', head: words('columns.id'), className: 'font-mono text-xs', cell: ({ id }) => id },
    { key: 'state', head: t('state'), phone: 'aside', cell: (session) => <SessionState session={session} /> },
    {
      key: 'where',
      head: t('memberOrSeen'),
      className: 'text-xs whitespace-nowrap',
      cell: ({ row, seenAt }) =>
        row !== null
          ? row.member !== null && <MemberName address={row.member} />
          : seenAt !== null && <Time at={seenAt} />,
    },
  ];
  const hasWhere = client.sessions.some(({ row, seenAt }) => (row === null ? seenAt : row.member) !== null);
  return (
    <Panel
      flush
      title={words('title')}
      note={t(client.sessions.length < client.total ? 'shown' : 'shownAll', {
        shown: client.sessions.length,
        total: client.total,
      })}
    >
      <Table
        label={words('title')}
        columns={hasWhere ? columns : columns.filter(({ key }) => key !== 'where')}
        rows={client.sessions}
        rowKey={({ id }) => id}
        className="max-h-96"
      />
    </Panel>
  );
}

type LockPlace = ClientResponse['locks'][number];

export function ClientLocks({ cluster, client }: ClientTableProps) {
  const t = useTranslations('locks');
  const page = useTranslations('clients.page');
  const holder: Column<LockPlace> = {
    key: 'client',
    head: t('columns.client'),
    className: 'max-w-56',
    cell: ({ session }) => <ClientName cluster={cluster} session={session} />,
  };
  const columns: readonly Column<LockPlace>[] = [
    {
      key: 'path',
      head: t('columns.node'),
      className: 'w-1/2 max-w-0 min-w-36',
      cell: ({ path }) => (
        <Link href={pagePaths.locks(cluster, path)} className="link block">
          <ReadablePath path={path} truncate />
        </Link>
      ),
    },
    { key: 'use', head: t('type'), className: 'whitespace-nowrap', cell: ({ use }) => t(`kinds.${use}`) },
    ...(client.session === null ? [holder] : []),
    {
      key: 'state',
      head: page('state'),
      phone: 'aside',
      cell: ({ holds, use }) => (
        <Badge tone={holds ? 'accent' : 'neutral'}>
          {t(!holds ? 'waits' : use === 'election' ? 'leads' : 'holds')}
        </Badge>
      ),
    },
    { key: 'waiting', head: t('waiting'), numeric: true, cell: ({ waiting }) => waiting },
  ];
  return (
    <Panel
      flush
      title={t('title')}
      note={page(client.locks.length < client.locksTotal ? 'shown' : 'shownAll', {
        shown: client.locks.length,
        total: client.locksTotal,
      })}
    >
      <Table
        label={t('title')}
        columns={columns}
        rows={client.locks}
        rowKey={({ path, name }) => `${path}/${name}`}
        className="max-h-96"
      />
    </Panel>
  );
}
