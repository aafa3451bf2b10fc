'use client';

import { useTranslations } from 'use-intl';
import { hasOwnProblem, stateTextClass } from '@/components/ui/cluster-state';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { memberNamesOf } from '@/components/ui/member-names';
import { useProblemText } from '@/components/ui/problem-text';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import { Since } from '@/components/ui/values';
import type { ClusterHealth } from '@/lib/api/clusters';
import { problemKinds } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import type { FleetRow } from './fleet-rows';

/** Shows each problem of a cluster with its age, or why its state is unknown. */
export function FleetStatus({ row }: { readonly row: FleetRow }) {
  const t = useTranslations('fleet');
  const { health, state } = row;
  if (row.snapshot?.mode === 'readOnly' && row.snapshot.failure === null)
    return (
      <span className={row.snapshot.isDamaged ? stateTextClass.warn : 'text-ink-3'}>
        {t(row.snapshot.isDamaged ? 'damagedSnapshot' : 'snapshot')}
      </span>
    );
  if (health === null) return <span className="text-ink-2">{t('unread')}</span>;
  if (state === 'healthy' && health.problemCount === 0 && health.down.length === 0)
    return <span className="sr-only text-ink-3 sm:not-sr-only">{t('states.healthy')}</span>;
  const isSilent = health.problem?.kind === 'noneAnswers';
  // If no member answers, a line for each member would only repeat that.
  const shown = health.problems.filter(
    ({ kind, member }) => !(isSilent && member !== null && problemKinds[kind].namesAbsent),
  );
  const more = health.problemCount - shown.length;
  // The width gives the list a line of its own on a phone.
  return (
    <ul className="flex flex-col gap-1 py-0.5 wrap-anywhere max-sm:mb-0.5 max-sm:w-screen max-sm:max-w-full max-sm:text-sm">
      <Verdict row={row} health={health} />
      {shown.map((problem, index) => (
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

function ProblemLine({ row, problem }: { readonly row: FleetRow; readonly problem: Problem }) {
  const t = useTranslations('fleet');
  const { is } = useProblemText(memberNamesOf(row.shortNames));
  return (
    <li>
      <Link
        href={problemPage(row.id, problem)}
        className={cx('link mr-1', stateTextClass[problem.tone === 'danger' ? 'danger' : 'warn'])}
      >
        {is(problem)}
      </Link>{' '}
      <span className="text-xs whitespace-nowrap text-ink-2">
        {t.rich('problemAge', { age: () => <Since at={problem.since} /> })}
      </span>
    </li>
  );
}

/** The Overview's verdict, unless a problem of ZooKeeper or a note already says more. */
function Verdict({ row: { id, state }, health }: { readonly row: FleetRow; readonly health: ClusterHealth }) {
  const t = useTranslations();
  const { title, votersDown, growth, unchecked = [] } = health.verdict;
  if (state === 'healthy') return <li className="text-ink-3">{t('fleet.states.healthy')}</li>;
  if (hasOwnProblem(health) || state === 'unknown' || state === 'restarting') return null;
  return (
    <li className={stateTextClass[state]}>
      {t(`overview.verdict.${title}`, { down: votersDown, what: growth ?? '' })}{' '}
      {state === 'partly' && unchecked.length > 0 && (
        <Link href={pagePaths.overview(id)} className="link text-xs text-ink-2">
          <UncheckedCriteria names={unchecked} />
        </Link>
      )}
    </li>
  );
}

function Notes({ row, health }: { readonly row: FleetRow; readonly health: ClusterHealth }) {
  const t = useTranslations('fleet');
  const { down, problems, isStale, serving, looking } = health;
  const isUnknown = row.state === 'unknown';
  const isOld = isStale || (isUnknown && serving > 0);
  return (
    <>
      {row.restart !== null && <li className={stateTextClass.restarting}>{t('restarting')}</li>}
      {down.length > 0 && !problems.some(({ kind }) => problemKinds[kind].namesAbsent) && (
        <li className={stateTextClass.warn}>
          {t('down', { members: down.map(memberNamesOf(row.shortNames).nameOf).join(', ') })}
        </li>
      )}
      {looking && problems.length === 0 && <li className={stateTextClass.warn}>{t('looking')}</li>}
      {isOld && <li className="text-ink-2">{t.rich('stale', { age: () => <Since at={health.at} /> })}</li>}
      {isUnknown && !isOld && <li className="text-ink-2">{t('noRole')}</li>}
    </>
  );
}
