'use client';

import { ListOrdered, ListRestart, LockKeyhole } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { JobView } from '@/lib/api/jobs';
import { Warning } from './warning';

interface FinishFactsProps {
  readonly view: Pick<
    JobView,
    'ops' | 'counterCount' | 'counters' | 'counterGaps' | 'counterSteps' | 'temporaryAcls'
  >;
  readonly isAhead: boolean;
}

/** Shows the steps that follow a job's creates, and the sequence counters that stay too low. */
export function FinishFacts({ view, isAhead }: FinishFactsProps) {
  const t = useTranslations('jobs');
  const { ops, counterSteps, temporaryAcls } = view;
  // Plans of earlier releases have only the paths.
  const gaps = view.counterGaps ?? view.counters.map((path) => ({ path, why: null, breaksOrder: true }));
  const lines = (breaksOrder: boolean) =>
    gaps
      .filter((gap) => gap.breaksOrder === breaksOrder)
      .map(({ path, why }) => ({ path, note: why && t(`finish.why.${why}`) }));
  const [broken, reused] = [lines(true), lines(false)];
  // The list begins with the worse cases, so those beyond it are like its last one.
  const brokenCount = reused.length > 0 ? broken.length : view.counterCount;
  const reusedCount = view.counterCount - brokenCount;
  return (
    <>
      <Warning
        icon={ListRestart}
        count={brokenCount}
        words={t('counters', { count: brokenCount })}
        next={t('countersNext')}
      >
        {broken}
      </Warning>
      <Warning icon={ListRestart} count={reusedCount} words={t('finish.reused', { count: reusedCount })}>
        {reused}
      </Warning>
      {isAhead && counterSteps !== undefined && (
        <Warning
          isNote
          icon={ListOrdered}
          count={ops.counter ?? 0}
          words={t('finish.counters', { count: ops.counter ?? 0 })}
          next={t('finish.countersHow', { count: counterSteps.numbers })}
        >
          {counterSteps.listed.map(({ path, next }) => ({ path, note: t('finish.next', { next }) }))}
        </Warning>
      )}
      {isAhead && temporaryAcls !== undefined && (
        <Warning
          isNote={!temporaryAcls.opensToAnyone}
          icon={LockKeyhole}
          count={ops.finalAcl ?? 0}
          words={t('finish.acls', { count: ops.finalAcl ?? 0 })}
          next={`${t(temporaryAcls.opensToAnyone ? 'finish.aclsOpen' : 'finish.aclsHow')} ${t('finish.aclsNext')}`}
        >
          {temporaryAcls.listed.map((path) => ({ path, note: null }))}
        </Warning>
      )}
    </>
  );
}
