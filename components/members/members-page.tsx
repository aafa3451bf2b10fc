'use client';

import { Users } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { OnRequest, ReadButton } from '@/components/ui/on-request';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { ReadAgo } from '@/components/ui/reading-notes';
import { useCluster } from '@/lib/queries/clusters';
import { useMembers, useReadMembers } from '@/lib/queries/members';
import { useReadOnOpen } from '@/lib/queries/read-on-open';
import { ProbeList } from './probe-list';
import { RestartPanel } from './restart/restart-panel';
import { useMembersUrlState } from './use-members-url-state';

const ReadingView = dynamic(() => import('./reading-view').then((module) => module.ReadingView), {
  ssr: false,
  loading: () => <Skeleton className="h-96" />,
});

const KerberosPanel = dynamic(() => import('./kerberos-panel').then((module) => module.KerberosPanel), {
  ssr: false,
});

const MembersDialog = dynamic(
  () => import('./reconfig/members-dialog').then((module) => module.MembersDialog),
  { ssr: false },
);

/** Shows whether the members are consistent, whether one is slow, and a safe restart order. */
export function MembersPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('members');
  const reconfig = useTranslations('reconfig');
  const url = useMembersUrlState();
  const query = useMembers(cluster);
  const read = useReadMembers(cluster);
  const reading = query.data?.reading ?? null;
  const usesKerberos = useCluster(cluster)?.usesKerberos ?? false;
  // The response is a few lines per member, regardless of the size of the tree.
  useReadOnOpen(read, cluster, query.isPending ? undefined : 0);
  return (
    <Page>
      <PageHeader title={t('title')} note={reading !== null && <ReadAgo at={reading.at} />}>
        <Button icon={Users} onClick={() => url.setMembers(true)}>
          {reconfig('open')}…
        </Button>
        <ReadButton read={read} again text={t} />
      </PageHeader>
      <div className="flex flex-col gap-3">
        <div className="grid items-start gap-3 lg:grid-cols-2">
          <RestartPanel cluster={cluster} url={url} />
          <ProbeList cluster={cluster} />
        </div>
        {usesKerberos && <KerberosPanel cluster={cluster} />}
        <OnRequest query={query} read={read} prompt={null}>
          {reading !== null && <ReadingView cluster={cluster} reading={reading} url={url} />}
        </OnRequest>
      </div>
      {url.members && <MembersDialog cluster={cluster} onClose={() => url.setMembers(false)} />}
    </Page>
  );
}
