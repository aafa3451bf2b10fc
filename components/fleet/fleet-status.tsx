'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isGreen, stateTextClass } from '@/components/ui/cluster-state';
import { cx } from '@/components/ui/cx';
import { useDownLine } from '@/components/ui/down-line';
import { useFirstLine } from '@/components/ui/first-line';
import { Link } from '@/components/ui/link';
import { memberNamesOf } from '@/components/ui/member-names';
import { useProblemText } from '@/components/ui/problem-text';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import { UncheckedNote } from '@/components/ui/unchecked-note';
import { Since } from '@/components/ui/values';
import type { ClusterHealth } from '@/lib/api/clusters';
import { problemKinds, subjectOf } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import { startOf } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import type { FleetRow } from './fleet-rows';

/** Shows the first line of a cluster's Overview and its other problems, or why its state is unknown. */
export function FleetStatus({ row }: { readonly row: FleetRow }) {
  const t = useTranslations('fleet');
  const { health, ownState: state } = row;
  if (row.snapshot?.mode === 'readOnly' && row.snapshot.failure === null)
    return (
      <span className={row.snapshot.isDamaged ? stateTextClass.warn : 'text-ink-3'}>
        {t(row.snapshot.isDamaged ? 'damagedSnapshot' : 'snapshot')}
      </span>
    );
  if (health === null) return <span className="text-ink-2">{t('unread')}</span>;
  if (isGreen(state) && health.problemCount === 0 && health.down.length === 0)
    return (
      <span className="sr-only text-ink-3 sm:not-sr-only">
        <Sentence row={row} health={health} />
      </span>
    );
  const leading = health.verdict.line.problem;
  const leads = (one: Problem) => one.kind === leading?.kind && subjectOf(one) === subjectOf(leading);
  const isSilent = health.problem?.kind === 'noneAnswers';
  // If no member answers, a line for each member would only repeat that.
  const shown = health.problems.filter(
    ({ kind, member }) => !(isSilent && member !== null && problemKinds[kind].namesAbsent),
  );
  const others = shown.filter((one) => !leads(one));
  const more = health.problemCount - others.length - (leading !== null && leading.tone !== 'note' ? 1 : 0);
  // The width gives the list a line of its own on a phone.
  return (
    <ul className="flex flex-col gap-1 py-0.5 wrap-anywhere max-sm:mb-0.5 max-sm:w-screen max-sm:max-w-full max-sm:text-sm">
      {state !== 'danger' && <DownLine row={row} health={health} />}
      <ClusterHealthLine row={row} health={health} />
      {others.map((problem, index) => (
        <ProblemLine key={index} row={row} problem={problem} />
      ))}
      {more > 0 && (
        <li>
          <Link href={pagePaths.overview(row.id)} className="link text-xs">
            {t('moreProblems', { count: more })}
          </Link>
        </li>
      )}
      <Notes row={row} health={health} />
      <li className="empty:hidden">
        <RecoveryLink
          cluster={row.id}
          problems={shown}
          className="link inline-flex min-h-6 items-center text-xs"
        />
      </li>
    </ul>
  );
}

interface HealthProps {
  readonly row: FleetRow;
  readonly health: ClusterHealth;
}

function Sentence({ row, health }: HealthProps) {
  return useFirstLine(health.verdict.line, memberNamesOf(row.shortNames));
}

/** The Overview's headline. It says how ZooKeeper is only if the readings are recent. */
function DownLine({ row, health: { downSubjects, verdict } }: HealthProps) {
  const downLine = useDownLine();
  if (downSubjects === undefined) return null;
  return (
    <li className={cx('font-medium', stateTextClass[row.state])}>
      {downLine(downSubjects, row.ownState === 'unknown' ? undefined : verdict)}
    </li>
  );
}

interface ProblemLineProps {
  readonly row: FleetRow;
  readonly problem: Problem;
  /** Replaces the problem's description. */
  readonly children?: ReactNode;
}

function ProblemLine({ row, problem, children }: ProblemLineProps) {
  const t = useTranslations('fleet');
  const { is } = useProblemText(memberNamesOf(row.shortNames));
  const noteState = row.ownState === 'partly' || isGreen(row.ownState) ? 'partly' : 'warn';
  return (
    <li>
      <Link
        href={problemPage(row.id, problem)}
        className={cx('link mr-1', stateTextClass[problem.tone === 'note' ? noteState : problem.tone])}
      >
        {children ?? is(problem)}
      </Link>{' '}
      {/* These sentences have a duration of their own. */}
      {problem.kind !== 'recentOutage' && problem.kind !== 'crashLoop' && (
        <span className="text-xs whitespace-nowrap text-ink-2">
          {t.rich('problemAge', { age: () => <Since at={startOf(problem)} /> })}
        </span>
      )}{' '}
      {problem.unchecked !== undefined && <UncheckedNote unchecked={problem.unchecked} />}
    </li>
  );
}

/** The Overview's first line, unless it is out of date or a note says more. */
function ClusterHealthLine({ row, health }: HealthProps) {
  const { id, ownState: state } = row;
  const { line, unchecked = [] } = health.verdict;
  const sentence = <Sentence row={row} health={health} />;
  if (line.problem !== null)
    return (
      <ProblemLine row={row} problem={line.problem}>
        {sentence}
      </ProblemLine>
    );
  if (state === 'unknown' || state === 'restarting' || (isGreen(state) && health.downSubjects)) return null;
  return (
    <li className={isGreen(state) ? 'text-ink-3' : stateTextClass[state]}>
      {sentence}
      {state === 'partly' && unchecked.length > 0 && (
        <Link href={pagePaths.overview(id)} className="link block text-xs text-ink-2">
          <UncheckedCriteria names={unchecked} />
        </Link>
      )}
    </li>
  );
}

function Notes({ row, health }: HealthProps) {
  const t = useTranslations('fleet');
  const { down, problems, isStale, serving, looking } = health;
  const isUnknown = row.ownState === 'unknown';
  const said = isUnknown || row.ownState === 'restarting' ? null : health.verdict.line.observed;
  const isOld = isStale || (isUnknown && serving > 0);
  return (
    <>
      {row.restart !== null && <li className={stateTextClass.restarting}>{t('restarting')}</li>}
      {down.length > 0 &&
        said !== 'silent' &&
        !problems.some(({ kind }) => problemKinds[kind].namesAbsent) && (
          <li className={stateTextClass.warn}>
            {t('down', { members: down.map(memberNamesOf(row.shortNames).nameOf).join(', ') })}
          </li>
        )}
      {looking && problems.length === 0 && said !== 'idle' && said !== 'noLeader' && (
        <li className={stateTextClass.warn}>{t('looking')}</li>
      )}
      {isOld && <li className="text-ink-2">{t.rich('stale', { age: () => <Since at={health.at} /> })}</li>}
      {isUnknown && !isOld && <li className="text-ink-2">{t('noRole')}</li>}
    </>
  );
}
