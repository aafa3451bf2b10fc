'use client';

import { CircleCheck, History } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CommandLine } from '@/components/lenses/command-line';
import { PartialNote } from '@/components/lenses/partial-note';
import { SilenceControl } from '@/components/silences/silence-controls';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { useFirstRows } from '@/components/ui/first-rows';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { ProblemAge } from '@/components/ui/problem-age';
import { useProblemText } from '@/components/ui/problem-text';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { UncheckedNote } from '@/components/ui/unchecked-note';
import { Duration } from '@/components/ui/values';
import type { AlertsResponse, PastProblem } from '@/lib/api/alerts';
import { problemCommand } from '@/lib/api/problem-figures';
import { isConsoleKind } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import { problemKey, startOf } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';

const rowsShown = 25;

interface TabProps {
  readonly cluster: string;
  readonly alerts: AlertsResponse;
}

export function ProblemsTab({ cluster, alerts }: TabProps) {
  const t = useTranslations('alerts.current');
  const seesAll = usePermissions(cluster).hasAll('read');
  const [problems, more] = useFirstRows(alerts.problems, rowsShown);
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
              <CurrentProblem key={problemKey(problem)} cluster={cluster} alerts={alerts} problem={problem} />
            ))}
          </ul>
        )}
        {more}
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
  const { parts, next } = useProblemText();
  const { title, effect } = parts(problem);
  const { locale } = useDisplay();
  const { silences, targets } = alerts;
  return (
    <li
      data-problem={problem.kind}
      data-tone={problem.tone}
      className="flex gap-x-4 gap-y-2 px-3 py-2.5 max-md:flex-col md:items-start"
    >
      <div className="flex min-w-0 grow flex-col gap-1 wrap-anywhere">
        <h2 className="text-md">
          {title}
          <span className="font-normal text-ink-2">{effect}</span>
        </h2>
        <p className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2">
          <Severity problem={problem} />
          {isConsoleKind(problem.kind) && <Badge>{t('console')}</Badge>}
          <span>
            <ProblemAge since={startOf(problem)} />
          </span>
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
        {silences !== null && (
          <SilenceControl
            cluster={cluster}
            problem={problem}
            silences={silences}
            mayAdd={(targets?.length ?? 0) > 0}
          />
        )}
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
  const timeline = useTranslations('timeline');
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
        <>
          <Link href={pastPage(cluster, row)} className="link inline-block py-1">
            {is(row.problem)}
          </Link>
          {row.more !== undefined && (
            <p className="pb-1 text-xs text-ink-2">{timeline('moreProblems', { count: row.more })}</p>
          )}
        </>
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
        rowKey={({ problem, began }) => `${began} ${problemKey(problem)}`}
      />
    </Panel>
  );
}
