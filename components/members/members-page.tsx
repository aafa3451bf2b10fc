'use client';

import { useTranslations } from 'use-intl';
import { lazyComponent } from '@/components/ui/lazy';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { ReadingNotes } from '@/components/ui/reading-notes';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { blindGroups, ensembleBlindGroups, type BlindGroup } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import { useCluster } from '@/lib/queries/clusters';
import { useOverview } from '@/lib/queries/overview';
import { BlindSpots } from './blind-spots';
import { EventList } from './event-list';
import { useUpCount } from './member-columns';
import { memberStateOf } from './member-state';
import { MemberTable } from './member-table';
import { MembersMenu } from './members-menu';
import { RestartButton } from './restart/restart-button';
import { RestartPanel } from './restart/restart-panel';
import { RestartRow } from './restart/restart-row';
import { useRestart } from './restart/use-restart';
import { TermList } from './term-list';
import { useMayManage } from './use-may-manage';
import { useMembersReading } from './use-members-reading';
import { useMembersUrlState, type MembersUrlState } from './use-members-url-state';

const comparisonSkeleton = <Skeleton className="h-39.75" />;

const ComparisonPanel = lazyComponent(
  () => import('./comparison-panel').then((module) => module.ComparisonPanel),
  () => comparisonSkeleton,
);

const KerberosPanel = lazyComponent(
  () => import('./kerberos-panel').then((module) => module.KerberosPanel),
  () => <Skeleton className="h-18.75" />,
);

const VersionNote = lazyComponent(
  () => import('./versions/version-note').then((module) => module.VersionNote),
  () => <Skeleton className="h-9.5" />,
);

const MembersDialog = lazyComponent(() =>
  import('./reconfig/members-dialog').then((module) => module.MembersDialog),
);

/** One table of the members, then whether they agree with each other, and what has happened to them. */
export function MembersPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('members');
  const url = useMembersUrlState();
  const view = useCluster(cluster);
  const mayManage = useMayManage(cluster);
  const { data: overview, error, refetch } = useOverview(cluster);
  const members = useMembersReading(cluster, mayManage, overview);
  const restart = useRestart(cluster, mayManage);
  const upCount = useUpCount(overview);
  const isEnsemble = (view?.members.length ?? 0) > 1;
  const refresh = (): void => {
    void refetch();
    members.refresh();
  };
  usePageReading({
    busy: members.isReading,
    cost: mayManage ? t('cost') : undefined,
    onRefresh: members.refresh,
  });
  return (
    <Page>
      <PageHeader title={t('title')} note={upCount}>
        <RecoveryLink cluster={cluster} problems={overview?.problems ?? []} />
        {mayManage && view !== undefined && (isEnsemble || restart.plan !== null) && (
          <RestartButton cluster={view} restart={restart} url={url} />
        )}
        <MembersMenu cluster={cluster} onChange={mayManage ? () => url.setMembers(true) : null} />
      </PageHeader>
      {overview === undefined || view === undefined ? (
        error === null ? (
          <Skeleton className="h-41" />
        ) : (
          <ErrorState error={error} onRetry={refresh} />
        )
      ) : (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={refresh} />}
          {mayManage && <RestartPanel cluster={cluster} restart={restart} url={url} />}
          {/* The row replaces the panel if the user may not read the plan, or another cluster on this ensemble runs it. */}
          {(!mayManage ||
            (restart.newest !== undefined && restart.newest?.startedAt !== overview.restart?.startedAt)) && (
            <RestartRow cluster={cluster} overview={overview} />
          )}
          <MemberTable cluster={cluster} overview={overview} pace={members.reading?.pace} />
          {mayManage && view.usesKerberos && <KerberosPanel cluster={cluster} />}
          <Unreadable overview={overview} />
          {mayManage && isEnsemble && <Comparison overview={overview} members={members} url={url} />}
          <div className="flex flex-col gap-3 empty:hidden lg:flex-row lg:items-start lg:*:flex-1">
            <TermList terms={overview.terms} members={overview.members} />
            <EventList cluster={cluster} events={overview.events} />
          </div>
          {view.snapshot === undefined && (
            <VersionNote
              cluster={view}
              overview={overview}
              reading={mayManage ? members.reading : null}
              isLoading={mayManage && members.reading === null && members.error === null}
            />
          )}
        </div>
      )}
      {url.members && <MembersDialog cluster={cluster} onClose={() => url.setMembers(false)} />}
    </Page>
  );
}

function blindGroupsOf(overview: OverviewResponse): BlindGroup[] {
  const expected = overview.members.filter(
    (member) => !['restarting', 'removed'].includes(memberStateOf(member, overview)),
  );
  return [...blindGroups(expected), ...ensembleBlindGroups(expected, overview.quorum)];
}

function Unreadable({ overview }: { readonly overview: OverviewResponse }) {
  const t = useTranslations('overview.blind');
  const groups = blindGroupsOf(overview);
  if (groups.length === 0) return null;
  return (
    <Panel title={t('title')}>
      <BlindSpots groups={groups} />
    </Panel>
  );
}

interface ComparisonProps {
  readonly overview: OverviewResponse;
  readonly members: ReturnType<typeof useMembersReading>;
  readonly url: MembersUrlState;
}

function Comparison({ overview, members: { reading, error, refresh }, url }: ComparisonProps) {
  // The table already shows a member that is down.
  const isUp = (name: string) => overview.members.some((member) => member.name === name && member.up);
  const shownLines = blindGroupsOf(overview).flatMap(({ enableWith }) => enableWith ?? []);
  return (
    <>
      {error !== null && <ErrorNote error={error} onRetry={refresh} />}
      {reading === null ? (
        error === null && comparisonSkeleton
      ) : (
        <>
          <ComparisonPanel
            reading={reading}
            down={overview.members.filter(({ role }) => role === 'down').map(({ name }) => name)}
            shownLines={shownLines}
            url={url}
          />
          <ReadingNotes
            withAdvice
            subject="settings"
            shownLines={[...shownLines, reading.digests.enableWith]}
            sources={reading.sources.filter(({ member }) => isUp(member))}
          />
        </>
      )}
    </>
  );
}
