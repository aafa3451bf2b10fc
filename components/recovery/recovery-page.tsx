'use client';

import { ChevronLeft } from 'lucide-react';
import { parseAsInteger, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { useMemo } from 'react';
import { IntlProvider, useLocale, useMessages, useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { useRecovery } from '@/lib/queries/recovery';
import { useRecoverySpan } from '@/lib/queries/recovery-span';
import { choiceOf, plans } from './choice';
import { KnownPanel } from './known-panel';
import { PlanPanel, Warning } from './plan-panel';
import { StepList } from './step-list';
import { firstSteps, recoveryVerdictOf } from './steps';
import { VerdictBanner } from './verdict-banner';

const queryKeys = {
  plan: parseAsStringLiteral(plans),
  member: parseAsString,
  source: parseAsString,
  at: parseAsInteger,
  out: parseAsString,
  since: parseAsInteger,
};

export interface RecoveryPageProps {
  readonly cluster: string;
  /** The compiled catalogue `recovery`, which no other page loads. */
  readonly texts: string;
}

/** The guided recovery: the state of the cluster, what the console knows, and the commands. It changes nothing itself. */
export function RecoveryPage({ cluster, texts }: RecoveryPageProps) {
  const locale = useLocale();
  const shared = useMessages();
  const messages = useMemo(() => ({ ...shared, recovery: JSON.parse(texts) }), [shared, texts]);
  return (
    <IntlProvider locale={locale} messages={messages} timeZone="UTC">
      <Content cluster={cluster} />
    </IntlProvider>
  );
}

function Content({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('recovery');
  const pages = useTranslations('frame.pages');
  const { data: view, error, refetch } = useRecovery(cluster);
  const retry = () => void refetch();
  return (
    <Page>
      <Link href={pagePaths.members(cluster)} className="link mb-1 flex w-fit items-center text-xs">
        <ChevronLeft aria-hidden size={13} />
        {pages('members')}
      </Link>
      <PageHeader title={pages('recovery')} note={t('note')} />
      {view === undefined ? (
        error === null ? (
          <Skeleton className="h-160" />
        ) : (
          <ErrorState error={error} onRetry={retry} />
        )
      ) : view.kind === 'keeper' || view.kind === 'snapshot' ? (
        <EmptyState title={t(`${view.kind}.title`)}>{t(`${view.kind}.text`)}</EmptyState>
      ) : (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={retry} />}
          <Guide cluster={cluster} view={view} />
        </div>
      )}
    </Page>
  );
}

function Guide({ cluster, view }: { readonly cluster: string; readonly view: RecoveryResponse }) {
  const t = useTranslations('recovery');
  const [query, setQuery] = useQueryStates(queryKeys);
  const may = usePermissions(cluster);
  const spans = useRecoverySpan(cluster, useCluster(cluster) !== undefined && may.hasAll('read')).data?.spans;
  const choice = choiceOf(view, spans ?? [], query);
  const verdict = recoveryVerdictOf(view, choice);
  // No outage, stopped member or link has chosen a plan.
  const isFolded =
    verdict === 'healthy' && choice.plan === 'time' && Object.values(query).every((value) => value === null);
  const first = firstSteps(view);
  return (
    <>
      <VerdictBanner view={view} verdict={verdict} />
      {view.kind === 'ensemble' && !isFolded && <Warning title={t('empty.title')} text={t('empty.text')} />}
      <KnownPanel cluster={cluster} view={view} spans={spans} />
      {first.length > 0 && choice.plan !== 'time' && (
        <Panel flush title={t('first')}>
          <StepList label={t('first')} steps={first} />
        </Panel>
      )}
      <PlanPanel {...{ view, choice, query, isFolded }} onQuery={(change) => void setQuery(change)} />
    </>
  );
}
