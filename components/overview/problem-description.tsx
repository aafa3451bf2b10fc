'use client';

import { Fragment } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { useProblemText } from '@/components/ui/problem-text';
import { Time } from '@/components/ui/time';
import { CopyButton } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import { originSentences, type OriginSentence } from '@/lib/api/problem-figures';
import { problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, Silence } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import { useRecorder } from '@/lib/queries/recorder';
import { SilenceButton } from './silence-button';

const pages = {
  metrics: (cluster: string, { member }: Problem) =>
    pagePaths.metrics(cluster, member === null ? {} : { member }),
  members: (cluster: string) => pagePaths.members(cluster),
  sessions: (cluster: string) => pagePaths.sessions(cluster),
  hosts: (cluster: string) => pagePaths.sessions(cluster, { view: 'hosts' }),
  watches: (cluster: string) => pagePaths.sessions(cluster, { view: 'watches' }),
  locks: (cluster: string, { origin }: Problem) => pagePaths.locks(cluster, origin?.place?.path),
  systems: (cluster: string, { kind, origin }: Problem) =>
    pagePaths.systems(cluster, { system: kind, root: origin?.place?.path }),
  compare: (cluster: string) => pagePaths.compare(cluster),
  checks: (cluster: string) => pagePaths.checks(cluster),
  tree: (cluster: string, { origin }: Problem) => pagePaths.tree(cluster, origin?.place?.path),
} as const;

/** The problems that znode changes cause, with the kind of change. Null means any kind. */
const causingChangeKinds: Partial<Record<ProblemKind, 'create' | 'set' | null>> = {
  moreZnodes: 'create',
  newZnodes: 'create',
  moreEphemerals: 'create',
  moreData: null,
  watchStorm: 'set',
};

/** Returns the link to the changes that caused a problem, from the time it began. */
function causingChangesLink(cluster: string, { kind, origin, since }: Problem): string {
  return pagePaths.changes(cluster, origin?.place?.path, {
    kinds: causingChangeKinds[kind] ?? undefined,
    from: Math.round(since),
  });
}

export interface ProblemDescriptionProps {
  readonly cluster: string;
  readonly problem: Problem;
  /** Whether this is the page's headline. */
  readonly isFirst?: boolean;
}

export function ProblemDescription({ cluster, problem, isFirst = false }: ProblemDescriptionProps) {
  const t = useTranslations('problems');
  const { is, next } = useProblemText();
  const { kind, since, isCertain } = problem;
  const common = useTranslations('common');
  const line = problem.words?.['line'];
  return (
    <>
      <p className={cx('font-semibold wrap-anywhere', isFirst && 'text-md')}>
        {is(problem)}{' '}
        <span className="text-sm font-normal text-ink-2">
          {t(kind.startsWith('more') ? 'more' : 'since')} <Time at={since} />
        </span>
      </p>
      <Origin cluster={cluster} problem={problem} />
      <p className="wrap-anywhere text-ink-2">
        {next(problem)} {!isCertain && t('uncertain')}
        {line !== undefined && <CopyButton text={line} what={common('configLine')} />}
      </p>
    </>
  );
}

export interface ProblemButtonsProps {
  readonly cluster: string;
  readonly problem: Problem;
  /** Null if alerts are not configured. */
  readonly silences: readonly Silence[] | null;
}

export function ProblemButtons({ cluster, problem, silences }: ProblemButtonsProps) {
  const t = useTranslations('problems');
  const isRecorded = (useRecorder(cluster).data?.kept ?? null) !== null;
  return (
    <>
      {silences !== null && problem.tone !== 'note' && (
        <SilenceButton cluster={cluster} problem={problem} silences={silences} />
      )}
      {causingChangeKinds[problem.kind] !== undefined && isRecorded && (
        <Link href={causingChangesLink(cluster, problem)} className={buttonClass()}>
          {t('makers')}
        </Link>
      )}
      <Link href={pages[problemKinds[problem.kind].page](cluster, problem)} className={buttonClass()}>
        {t('open')}
      </Link>
    </>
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
            subject: () => (
              <Link href={subjectPage(cluster, subject)} className="link font-mono text-xs break-all">
                <VisibleText text={subject.text} />
              </Link>
            ),
          })}{' '}
        </Fragment>
      ))}
    </p>
  );
}

function subjectPage(cluster: string, subject: OriginSentence['subject']): string {
  if (subject.kind === 'znode') return pagePaths.tree(cluster, subject.text);
  if (subject.kind === 'session') return pagePaths.sessions(cluster, { id: subject.session });
  return pagePaths.sessions(cluster, { q: subject.text });
}
