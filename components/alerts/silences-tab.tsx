'use client';

import { Bell, EyeOff } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { EndSilenceButton } from '@/components/silences/silence-controls';
import { Badge } from '@/components/ui/badge';
import { useMemberNames } from '@/components/ui/member-names';
import { Panel } from '@/components/ui/panel';
import { useProblemText } from '@/components/ui/problem-text';
import { EmptyState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { AlertsResponse } from '@/lib/api/alerts';
import type { Silence } from '@/lib/api/problems';
import { silenceCovers } from '@/lib/api/silences';
import { isSystem } from '@/lib/api/applications/systems';

interface SilencesTabProps {
  readonly cluster: string;
  readonly alerts: AlertsResponse;
}

export function SilencesTab({ cluster, alerts }: SilencesTabProps) {
  const t = useTranslations('alerts.silences');
  const { silences } = alerts;
  if (silences === null || silences.length === 0)
    return (
      <Panel>
        {silences === null ? (
          <EmptyState icon={EyeOff} title={t('hidden')} />
        ) : (
          <EmptyState icon={Bell} title={t('none')}>
            {t('noneHelp')}
          </EmptyState>
        )}
      </Panel>
    );
  const columns: Column<Silence>[] = [
    {
      key: 'problem',
      head: t('problem'),
      className: 'wrap-anywhere',
      cell: (silence) => <SilencedProblem alerts={alerts} silence={silence} />,
    },
    {
      key: 'expires',
      head: t('expires'),
      phone: 'labelled',
      className: 'w-px whitespace-nowrap',
      cell: ({ until }) => <Time at={until} hasAge />,
    },
    {
      key: 'actions',
      head: <span className="sr-only">{t('actions')}</span>,
      phone: 'aside',
      className: 'w-px',
      cell: (silence) => <EndSilenceButton cluster={cluster} silence={silence} />,
    },
  ];
  return (
    <Panel flush title={t('title')} note={silences.length}>
      <Table
        label={t('title')}
        columns={columns}
        rows={[...silences].sort((one, other) => one.until - other.until)}
        rowKey={({ kind, member, target }) => JSON.stringify([kind, member, target])}
      />
    </Panel>
  );
}

/** A silence outlives its problem, and the API can add one for a problem that never occurred. */
function SilencedProblem({
  alerts,
  silence,
}: {
  readonly alerts: AlertsResponse;
  readonly silence: Silence;
}) {
  const t = useTranslations('alerts.silences');
  const { is } = useProblemText();
  const { nameOf } = useMemberNames();
  const { kind, member, target } = silence;
  const current = alerts.problems.filter((problem) => silenceCovers(silence, problem));
  const absent = current.length === 0 && <Badge>{t('absent')}</Badge>;
  const coversMany = kind === 'check' ? target === undefined : member === null && isSystem(kind);
  if (coversMany)
    return (
      <>
        <VisibleText
          text={kind === 'check' ? t('wholeCheck', { check: member ?? '' }) : t('wholeSystem', { kind })}
        />{' '}
        {absent || <Badge>{t('covered', { count: current.length })}</Badge>}
      </>
    );
  const problem = current[0] ?? alerts.past.find((one) => silenceCovers(silence, one.problem))?.problem;
  return (
    <>
      {problem === undefined ? (
        <span className="font-mono text-xs">
          <VisibleText text={[kind, nameOf(member ?? ''), target].join(' ').trim()} />
        </span>
      ) : (
        is(problem)
      )}{' '}
      {absent}
    </>
  );
}
