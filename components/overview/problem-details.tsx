'use client';

import { Fragment, type JSXElementConstructor } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { CommandLine } from '@/components/lenses/command-line';
import { buttonClass } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { ReasoningView } from '@/components/ui/evidence';
import { Link } from '@/components/ui/link';
import { useProblemText } from '@/components/ui/problem-text';
import { ReadablePath } from '@/components/ui/readable-path';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { FaultText } from '@/components/ui/server-text';
import { CopyLine } from '@/components/ui/values';
import type { OverviewResponse } from '@/lib/api/overview';
import { originSentences, problemCommand, type OriginSentence } from '@/lib/api/problem-figures';
import { problemKinds } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { inLanguage } from '@/lib/base/localized-text';
import { sentenceGap } from '@/lib/base/punctuation';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { useRecorder } from '@/lib/queries/recorder';
import { IntendedLossButton } from './intended-loss-button';

/** Returns the link to the changes that caused a problem, from the time it began. */
function causingChangesLink(cluster: string, { kind, origin, since }: Problem): string {
  const { causedBy } = problemKinds[kind];
  return pagePaths.changes(cluster, origin?.place?.path, {
    kinds: causedBy === 'any' ? undefined : causedBy,
    from: Math.round(since),
  });
}

export interface ProblemDetailsProps {
  readonly cluster: string;
  readonly problem: Problem;
  readonly overview: Pick<OverviewResponse, 'members'>;
  /** The button that compares the metrics with the time before. It belongs to the Metrics page. */
  readonly whatChanged: JSXElementConstructor<{ readonly cluster: string; readonly subject: Problem }>;
}

/** The body of an opened problem: its cause, the advice, the command and the links to its evidence. */
export function ProblemDetails({ cluster, problem, overview, whatChanged }: ProblemDetailsProps) {
  const t = useTranslations('problems');
  const common = useTranslations('common');
  const { locale } = useDisplay();
  const { next } = useProblemText();
  const line = problem.words?.['line'];
  const command = problemCommand(problem, locale);
  const member = overview.members.find(({ name }) => name === problem.member);
  return (
    <>
      <Origin cluster={cluster} problem={problem} />
      {problem.whyNoClient !== undefined && (
        <p className="text-xs text-ink-3">
          {t('noClient', { why: inLanguage(problem.whyNoClient, locale) })}
        </p>
      )}
      <p className="max-w-[100ch] text-ink-2">
        {next(problem)} {!problem.isCertain && t('uncertain')}
      </p>
      <ReasoningView reasoning={problem} />
      {member?.up === false && member.fault !== null && (
        <p className="font-mono text-xs text-ink-3">
          <FaultText fault={member.fault} code={member.faultCode} />
        </p>
      )}
      {line !== undefined && <CopyLine line={line} what={common('configLine')} />}
      {command && <CommandLine {...command} />}
      <ProblemButtons cluster={cluster} problem={problem} whatChanged={whatChanged} />
    </>
  );
}

function ProblemButtons({
  cluster,
  problem,
  whatChanged: WhatChanged,
}: Omit<ProblemDetailsProps, 'overview'>) {
  const t = useTranslations('problems');
  const pages = useTranslations('overview.problems.pages');
  const kerberos = useTranslations('members.kerberos');
  const mayManage = usePermissions(cluster).hasAll('members');
  const { page, causedBy } = problemKinds[problem.kind];
  const isKerberos = problem.kind === 'loginFailed' && problem.words?.['method'] === 'kerberos';
  return (
    <div className="mt-0.5 flex flex-wrap gap-2">
      <Link href={problemPage(cluster, problem)} className={buttonClass()}>
        {isKerberos && mayManage
          ? kerberos('test')
          : pages(page === 'members' && problem.member !== null ? 'member' : page)}
      </Link>
      <RecoveryLink cluster={cluster} problems={[problem]} />
      <WhatChanged cluster={cluster} subject={problem} />
      {causedBy !== undefined && <ChangesLink cluster={cluster} problem={problem} label={t('makers')} />}
      {problem.kind === 'dataLost' && mayManage && <IntendedLossButton cluster={cluster} problem={problem} />}
    </div>
  );
}

function ChangesLink({
  cluster,
  problem,
  label,
}: Pick<ProblemDetailsProps, 'cluster' | 'problem'> & { readonly label: string }) {
  const isRecorded = (useRecorder(cluster).data?.kept ?? null) !== null;
  if (!isRecorded) return null;
  return (
    <Link href={causingChangesLink(cluster, problem)} className={buttonClass()}>
      {label}
    </Link>
  );
}

/** Shows where a problem comes from and who causes it, with links. */
function Origin({ cluster, problem }: { readonly cluster: string; readonly problem: Problem }) {
  const t = useTranslations('problems.origin');
  const { locale } = useDisplay();
  const sentences = originSentences(problem, locale);
  if (sentences.length === 0) return null;
  return (
    <p>
      {sentences.map(({ key, values, subject }) => (
        <Fragment key={key}>
          {t.rich(key, {
            ...values,
            subject: () => <Subject cluster={cluster} subject={subject} />,
          })}
          {sentenceGap(locale)}
        </Fragment>
      ))}
    </p>
  );
}

function Subject({
  cluster,
  subject,
}: {
  readonly cluster: string;
  readonly subject: OriginSentence['subject'];
}) {
  if (subject.kind !== 'znode') {
    const session = subject.kind === 'session' ? subject.session : null;
    const address = subject.text === session ? null : subject.text;
    return <ClientName cluster={cluster} address={address} session={session} withAddress />;
  }
  return (
    <Link href={pagePaths.tree(cluster, subject.text)} className="link font-mono text-xs break-all">
      <ReadablePath path={subject.text} />
    </Link>
  );
}
