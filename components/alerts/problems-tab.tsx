'use client';

import { BellOff, CircleCheck, History } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CommandLine } from '@/components/lenses/command-line';
import { PartialNote } from '@/components/lenses/partial-note';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useProblemText } from '@/components/ui/problem-text';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { UncheckedNote } from '@/components/ui/unchecked-note';
import { Duration } from '@/components/ui/values';
import type { AlertsResponse, PastProblem } from '@/lib/api/alerts';
import { problemCommand } from '@/lib/api/problem-figures';
import { isConsoleKind, subjectOf } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { covers, EndSilenceButton, SilenceMenu } from './silence-controls';

interface TabProps {
  readonly cluster: string;
  readonly alerts: AlertsResponse;
}

export function ProblemsTab({ cluster, alerts }: TabProps) {
  const t = useTranslations('alerts.current');
  const seesAll = usePermissions(cluster).hasAll('read');
  const { problems } = alerts;
  return (
    <>
      <Panel flush>
        {problems.length === 0 ? (
          <h2 className="flex items-center gap-2 px-3 py-3 text-md">
            <CircleCheck aria-hidden size={18} className="shrink-0 text-good-text" />
            {t(seesAll ? 'none' : 'noneVisible')}
          </h2>
        ) : (
          <ul aria-label={t('title')} className="divide-y divide-line">
            {problems.map((problem) => (
              <CurrentProblem
                key={`${problem.kind} ${subjectOf(problem)}`}
                cluster={cluster}
                alerts={alerts}
                problem={problem}
              />
            ))}
          </ul>
        )}
      </Panel>
      <PastProblems cluster={cluster} alerts={alerts} />
      <PartialNote cluster={cluster} subject="problems" />
    </>
  );
}

function Severity({ problem: { tone } }: { readonly problem: Problem }) {
  const t = useTranslations('alerts.tones');
  return <Badge tone={tone === 'note' ? 'neutral' : tone}>{t(tone)}</Badge>;
}

function CurrentProblem({ cluster, alerts, problem }: TabProps & { readonly problem: Problem }) {
  const t = useTranslations('alerts.current');
  const { is, next } = useProblemText();
  const { locale } = useDisplay();
  const silence = alerts.silences?.find((one) => covers(one, problem));
  const isReadOnly = useCluster(cluster)?.standby !== undefined;
  const maySilence = !isReadOnly && alerts.silences !== null && (alerts.targets?.length ?? 0) > 0;
  return (
    <li
      data-problem={problem.kind}
      className="flex gap-x-4 gap-y-2 px-3 py-2.5 max-md:flex-col md:items-start"
    >
      <div className="flex min-w-0 grow flex-col gap-1 wrap-anywhere">
        <h2 className="text-md">{is(problem)}</h2>
        <p className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2">
          <Severity problem={problem} />
          {isConsoleKind(problem.kind) && <Badge>{t('console')}</Badge>}
          {silence !== undefined && <Badge icon={BellOff}>{t('silenced')}</Badge>}
          <span>{t.rich('since', { time: () => <Time at={problem.since} hasAge /> })}</span>
          {problem.unchecked !== undefined && <UncheckedNote unchecked={problem.unchecked} />}
        </p>
        <p className="max-w-[100ch] text-ink-2">{next(problem)}</p>
        <CommandLine {...problemCommand(problem, locale)} />
      </div>
      <div className="flex shrink-0 flex-wrap gap-2">
        <Link href={problemPage(cluster, problem)} className={buttonClass()}>
          {t('evidence')}
        </Link>
        <RecoveryLink cluster={cluster} problems={[problem]} />
        {silence !== undefined && !isReadOnly && <EndSilenceButton cluster={cluster} silence={silence} />}
        {silence === undefined && maySilence && <SilenceMenu cluster={cluster} problem={problem} />}
      </div>
    </li>
  );
}

/** The charts and events around the end of the problem. The console's own problems are not in a timeline. */
function pastPage(cluster: string, { problem, began, ended }: PastProblem): string {
  if (isConsoleKind(problem.kind)) return problemPage(cluster, problem);
  const hours = (ended - began) / 3_600_000;
  const range = hours < 0.75 ? '1h' : hours < 5 ? '6h' : hours < 23 ? '24h' : hours < 160 ? '7d' : '30d';
  return pagePaths.metrics(cluster, { view: 'timeline', range, at: Math.round(ended) + 300_000 });
}

function PastProblems({ cluster, alerts: { past, pastDays, isPastCut } }: TabProps) {
  const t = useTranslations('alerts.past');
  const { is } = useProblemText();
  const days = String(pastDays);
  const columns: Column<PastProblem>[] = [
    {
      key: 'severity',
      head: t('severity'),
      className: 'w-px',
      cell: (row) => <Severity problem={row.problem} />,
    },
    {
      key: 'problem',
      head: t('problem'),
      phone: 'title',
      className: 'wrap-anywhere',
      cell: (row) => (
        <Link href={pastPage(cluster, row)} className="link inline-block py-1">
          {is(row.problem)}
        </Link>
      ),
    },
    {
      key: 'began',
      head: t('began'),
      className: 'w-px whitespace-nowrap',
      cell: ({ began }) => <Time at={began} />,
    },
    {
      key: 'lasted',
      head: t('lasted'),
      numeric: true,
      className: 'w-28',
      cell: ({ began, ended }) => <Duration ms={Math.max(0, ended - began)} />,
    },
  ];
  const note = t('note', { count: String(past.length), days, cut: isPastCut ? 'yes' : 'no' });
  if (past.length === 0)
    return (
      <p className="flex items-center gap-2 text-ink-2">
        <History aria-hidden size={14} className="shrink-0 text-ink-3" />
        {t('none', { days })}
      </p>
    );
  return (
    <Panel flush title={t('title')} note={note}>
      <Table
        label={t('title')}
        columns={columns}
        rows={past}
        rowKey={({ problem, began }) => `${began} ${problem.kind} ${subjectOf(problem)}`}
      />
    </Panel>
  );
}
