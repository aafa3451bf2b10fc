'use client';

import { ChartLine, ChevronLeft, ServerOff, SquareTerminal } from 'lucide-react';
import type { ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { ReasoningView } from '@/components/ui/evidence';
import { lazyComponent } from '@/components/ui/lazy';
import { Link } from '@/components/ui/link';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { ProblemAge } from '@/components/ui/problem-age';
import { useProblemText } from '@/components/ui/problem-text';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { blindGroups } from '@/lib/api/blind-spots';
import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import { startOf } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { useOverview } from '@/lib/queries/overview';
import { pagePaths } from '@/lib/queries/paths';
import { BlindSpots } from '../blind-spots';
import { EventList } from '../event-list';
import { referenceZxid } from '../lag';
import { memberStateOf } from '../member-state';
import { MemberStateBadge } from '../member-state-badge';
import { RestartRow } from '../restart/restart-row';
import { useMayManage } from '../use-may-manage';
import { useMembersReading } from '../use-members-reading';
import { MemberFacts } from './member-facts';
import { MemberLatency } from './member-latency';

const MemberClients = lazyComponent(() =>
  import('@/components/clients/member-clients').then((module) => module.MemberClients),
);
const MemberSettings = lazyComponent(() =>
  import('./member-settings').then((module) => module.MemberSettings),
);

const MemberLog = lazyComponent(() => import('./member-log').then((module) => module.MemberLog));

export interface MemberPageProps {
  readonly cluster: string;
  readonly member: string;
  readonly charts: ComponentType<{
    readonly cluster: string;
    readonly member: string;
    readonly states: OverviewResponse['members'];
  }>;
  readonly lifetime: ComponentType<{ readonly cluster: string; readonly member: string }>;
}

/** One member: its problems, charts, figures, log, clients, events and settings. */
export function MemberPage({ cluster, member: name, ...parts }: MemberPageProps) {
  const t = useTranslations('members.page');
  const table = useTranslations('overview.members');
  const { data: overview, error, refetch } = useOverview(cluster);
  const members = useMembersReading(cluster, useMayManage(cluster), overview);
  const member = overview?.members.find((one) => one.name === name);
  const refresh = (): void => {
    void refetch();
    members.refresh();
  };
  usePageReading({ busy: members.isReading, onRefresh: members.refresh });
  return (
    <Page>
      <Link href={pagePaths.members(cluster)} className="link mb-1 flex w-fit items-center text-xs">
        <ChevronLeft aria-hidden size={13} />
        {t('back')}
      </Link>
      <PageHeader
        title={<MemberName address={name} />}
        note={overview && member && <Identity member={member} overview={overview} />}
      >
        <Link href={pagePaths.metrics(cluster, { member: name })} className={buttonClass('quiet')}>
          <ChartLine aria-hidden size={14} />
          {table('toMetrics')}
        </Link>
        <Link href={pagePaths.commands(cluster, { member: name })} className={buttonClass('quiet')}>
          <SquareTerminal aria-hidden size={14} />
          {table('toCommands')}
        </Link>
      </PageHeader>
      {overview === undefined ? (
        error === null ? (
          <Skeleton className="h-56" />
        ) : (
          <ErrorState error={error} onRetry={refresh} />
        )
      ) : member === undefined ? (
        <EmptyState icon={ServerOff} title={t('missing')}>
          {t('missingNext')}
        </EmptyState>
      ) : (
        <div className="flex flex-col gap-3">
          {(error ?? members.error) !== null && (
            <ErrorNote error={error ?? members.error} onRetry={refresh} />
          )}
          <MemberBody cluster={cluster} member={member} overview={overview} members={members} {...parts} />
        </div>
      )}
    </Page>
  );
}

interface MemberProps {
  readonly member: MemberView;
  readonly overview: OverviewResponse;
}

function Identity({ member, overview }: MemberProps) {
  return (
    <span className="flex flex-wrap items-center gap-x-3 text-sm">
      <MemberStateBadge state={memberStateOf(member, overview)} />
      {member.serverId !== null && <span className="font-mono text-xs">server.{member.serverId}</span>}
      <MemberAddress address={member.name} className="max-w-[80vw]" />
    </span>
  );
}

interface MemberBodyProps extends MemberProps, Pick<MemberPageProps, 'cluster' | 'charts' | 'lifetime'> {
  readonly members: ReturnType<typeof useMembersReading>;
}

function MemberBody({
  cluster,
  member,
  overview,
  members: { reading },
  charts: Charts,
  lifetime: Lifetime,
}: MemberBodyProps) {
  const t = useTranslations('overview.blind');
  const { name, up } = member;
  const seesLog = useMayManage(cluster);
  const isRestarting = memberStateOf(member, overview) === 'restarting';
  const blind = blindGroups(overview.members).filter(({ members }) => members.includes(name));
  return (
    <>
      {overview.restart?.member === name && (
        <div className="overflow-clip rounded-base">
          <RestartRow cluster={cluster} overview={overview} />
        </div>
      )}
      {overview.problems.map(
        (problem) =>
          problem.member === name && <MemberProblem key={problem.kind} cluster={cluster} problem={problem} />,
      )}
      <div>
        <Charts cluster={cluster} member={name} states={overview.members} />
      </div>
      {up && <MemberFacts member={member} newest={referenceZxid(overview)} reading={reading} />}
      {up && <MemberLatency cluster={cluster} member={member} />}
      <Lifetime cluster={cluster} member={name} />
      {blind.length > 0 && !isRestarting && (
        <Panel title={t('title')}>
          <BlindSpots groups={blind} />
        </Panel>
      )}
      {seesLog && <MemberLog cluster={cluster} member={name} />}
      {up && <MemberClients cluster={cluster} member={name} />}
      <EventList cluster={cluster} events={overview.events.filter((event) => event.member === name)} />
      {up && reading !== null && <MemberSettings member={name} reading={reading} />}
    </>
  );
}

function MemberProblem({ cluster, problem }: { readonly cluster: string; readonly problem: Problem }) {
  const { is, next } = useProblemText();
  return (
    <div
      data-problem={problem.kind}
      className={cx(
        'rounded-base px-3 py-2 wrap-anywhere',
        problem.tone === 'danger' ? 'bg-danger-soft' : 'bg-warn-soft',
      )}
    >
      <p className="flex flex-wrap items-baseline justify-between gap-x-4">
        <span className="text-md font-semibold">{is(problem)}</span>
        <span className="text-xs text-ink-2">
          <ProblemAge since={startOf(problem)} />
        </span>
      </p>
      <p className="text-ink-2">{next(problem)}</p>
      <ReasoningView reasoning={problem} className="mt-2" />
      <RecoveryLink cluster={cluster} problems={[problem]} className={buttonClass('default', 'mt-2')} />
    </div>
  );
}
