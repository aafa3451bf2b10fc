'use client';

import { ChevronLeft, Tag } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useNameText } from '@/components/clients/name-sources';
import { useFreshSessions } from '@/components/clients/use-fresh-sessions';
import { useAddressQuery } from '@/components/ui/address';
import { Button } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { Link } from '@/components/ui/link';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { ApiError } from '@/lib/api/errors';
import { visibleName } from '@/lib/base/visible-name';
import { useClient } from '@/lib/queries/client-details';
import { useCluster } from '@/lib/queries/clusters';
import { usePermissions } from '@/lib/queries/permissions';
import { useLabelDialog } from '../labels/use-label-dialog';
import type { ClientBodyProps, ClientKey } from './client-body';
import { SessionState } from './session-state';

const loading = () => <Skeleton className="h-96" />;
const ClientBody = lazyComponent(() => import('./client-body').then((module) => module.ClientBody));

type ClientPageProps = Pick<ClientBodyProps, 'cluster' | 'changes'>;

interface BackLink {
  /** The address of the Clients page as it was left. */
  readonly backHref: string;
}

/** The page of one session, or of all sessions from one address. It also works after they have ended. */
export function ClientPage({ cluster, changes, backHref }: ClientPageProps & BackLink) {
  const t = useTranslations('clients.page');
  const query = useAddressQuery();
  const isKnown = useCluster(cluster) !== undefined;
  const isAllowed = usePermissions(cluster).has('clients');
  const session = query.get('session');
  const address = query.get('address');
  const client = session ? { session } : address ? { address } : null;
  if (!isAllowed) return <ErrorState error={new ApiError('FORBIDDEN', '', { right: 'clients', cluster })} />;
  return (
    <Page>
      <Link href={backHref} className="link mb-1 flex w-fit items-center py-1 text-xs">
        <ChevronLeft aria-hidden size={13} />
        {t('back')}
      </Link>
      {client === null ? (
        <EmptyState heading="h1" title={t('noClient')} />
      ) : (
        isKnown && <OneClient key={session || address} cluster={cluster} client={client} changes={changes} />
      )}
    </Page>
  );
}

function OneClient({ cluster, client, changes }: ClientPageProps & { readonly client: ClientKey }) {
  const t = useTranslations('clients');
  const textOf = useNameText();
  const { data: known, error, refetch } = useClient(cluster, client);
  const { read, refresh, needsConfirmation } = useFreshSessions(cluster, known !== undefined);
  // An older reading may lack a new client, which must not look absent while the first read is running.
  const [isSettled, setSettled] = useState(false);
  const isAnswered = read.isSuccess || read.isError || needsConfirmation;
  if (!isSettled && (isAnswered || (known?.current ?? 0) > 0)) setSettled(true);
  const data = isSettled ? known : undefined;
  usePageReading({ at: data?.head?.at, ...refresh });
  const { open, dialog } = useLabelDialog(cluster);
  const [name] = known?.names ?? [];
  const title =
    name !== undefined
      ? textOf(name)
      : 'session' in client
        ? t('page.session', { id: known?.session ?? client.session })
        : client.address;
  const label = data?.names.find(({ source }) => source === 'label')?.name ?? null;
  const address = data?.address ?? null;
  return (
    <>
      <PageHeader
        title={<span className="wrap-anywhere">{visibleName(title)}</span>}
        note={
          'session' in client
            ? data !== undefined && <SessionState session={data.sessions[0]!} />
            : name !== undefined && <span className="font-mono">{client.address}</span>
        }
      >
        {open !== null && address !== null && (
          <Button icon={Tag} onClick={() => open({ range: address, label })}>
            {t(label === null ? 'labels.add' : 'labels.edit')}
          </Button>
        )}
      </PageHeader>
      {read.error !== null && <ErrorNote error={read.error} className="mb-3" />}
      {data !== undefined ? (
        <ClientBody cluster={cluster} client={data} changes={changes} />
      ) : error === null ? (
        loading()
      ) : (
        <ErrorState error={error} onRetry={() => void refetch()} />
      )}
      {dialog}
    </>
  );
}
