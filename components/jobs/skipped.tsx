'use client';

import { EyeOff, Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import type { JobView } from '@/lib/api/jobs';
import { Warning } from './warning';

const groupOf = (why: PlanSkipReason) =>
  why === 'changedAfterMove' ? 'movedBack' : why === 'between' || why === 'aclUncertain' ? 'partial' : 'left';

/** Lists the znodes that the plan skips, changes only in part, or moves back with later changes. */
export function Skipped({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const linesOf = (group: ReturnType<typeof groupOf>) =>
    view.left
      .filter(({ why }) => groupOf(why) === group)
      .map(({ path, why }) => ({ path, note: t(`why.${why}`) }));
  const [partial, movedBack] = [linesOf('partial'), linesOf('movedBack')];
  const isMoveUndo = view.kind === 'restore' && view.move !== undefined;
  // The undo of a move skips nothing else on purpose, so this also counts those beyond the list.
  const moved = isMoveUndo ? view.leftCount - (view.omittedCount ?? view.leftCount) : 0;
  const count = view.leftCount - partial.length - moved;
  return (
    <>
      <Warning icon={EyeOff} count={count} words={t(isMoveUndo ? 'notUndone' : 'left', { count })}>
        {linesOf('left')}
      </Warning>
      <Warning icon={Undo2} count={partial.length} words={t('partial', { count: partial.length })}>
        {partial}
      </Warning>
      <Warning isNote icon={Undo2} count={moved} words={t('movedBack', { count: moved })}>
        {movedBack}
      </Warning>
    </>
  );
}
