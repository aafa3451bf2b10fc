'use client';

import { useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useLocale, useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import { isApiError } from '@/lib/api/errors';
import { confirmOf, undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { api } from '@/lib/queries/api';
import { reviewOf, sourceClusterOf, type ReviewScope } from '@/lib/queries/job-review';
import { followJob, invalidateTree, planJob } from '@/lib/queries/jobs';
import { pagePaths } from '@/lib/queries/paths';
import { endedPartly } from './job-subject';
import { isPartialMove, useDoneText } from './use-job-words';

interface DoneOptions {
  readonly areWatchersUnknown?: boolean | undefined;
  readonly onUndone?: (() => void) | undefined;
}

export const offersUndo = (view: JobView): boolean =>
  view.mayUndo && view.kind !== 'restore' && ['all', 'some', 'partial'].includes(undoCoverage(view));

/** Runs a plan unless the user must review it, and follows the job. A plan for review is returned as it is. */
async function runUnattended(client: QueryClient, job: JobView, scope: ReviewScope | null, origin?: JobView) {
  const plan = await followJob(job);
  const review = plan.state === 'planned' && scope !== null && (await reviewOf(client, plan, scope, origin));
  const { cluster, id } = plan;
  const run = () =>
    api('POST clusters/[cluster]/jobs/[id]', { cluster, id, body: { confirm: confirmOf(plan) } });
  const ended = review && review.reason === null ? await followJob(await run()) : plan;
  for (const one of new Set([cluster, sourceClusterOf(origin ?? plan)])) invalidateTree(client, one);
  return { ended, areWatchersUnknown: review && review.areWatchersUnknown };
}

/** Reports the end of a job in a toast. The functions keep working after their component is gone. */
export function useJobToasts() {
  const t = useTranslations('jobs');
  const errors = useTranslations('errors');
  const isEnglish = useLocale() === 'en';
  const toast = useToast();
  const client = useQueryClient();
  const router = useRouter();
  const doneText = useDoneText();
  const open = ({ cluster, id }: JobView): void => router.push(pagePaths.jobs(cluster, id));
  const partlyDone = ({ done, total }: JobView): string => t('partlyDone', { done, total });
  const fail = (id: string | undefined, title: string) => (error: Error) =>
    toast({
      id,
      tone: 'danger',
      title,
      // In other languages, the error's line begins with its title anyway.
      ...(isEnglish && isApiError(error)
        ? { detail: `${errors(`${error.code}.title`)} · ${error.message}` }
        : { error }),
    });

  function showUnfinished(view: JobView, id = view.id): void {
    const isFailed = view.state !== 'planned';
    const action = { label: t('list.review'), onClick: () => open(view) };
    const title = endedPartly(view) ? partlyDone(view) : t(isFailed ? 'unfinished' : 'notRun.plan');
    toast({
      id,
      tone: isFailed && !endedPartly(view) ? 'danger' : 'info',
      title,
      error: view.error,
      action,
    });
  }

  async function undo(view: JobView, onUndone: DoneOptions['onUndone']): Promise<void> {
    const id = `undo ${view.id}`;
    // A job that failed did not do what its toast would say.
    const title = view.state === 'done' ? doneText(view).title : undefined;
    const slow = setTimeout(() => toast({ id, title: t('undoing'), detail: title }), 1_000);
    try {
      const plan = await planJob(view.cluster, { kind: 'restore', job: view.id });
      const { ended } = await runUnattended(client, plan, {}, view);
      if (ended.state === 'planned') return open(ended);
      if (ended.state !== 'done' || ended.isPartial) return showUnfinished(ended, id);
      toast({ id, tone: 'good', title: t('list.undone'), detail: title });
      onUndone?.();
    } finally {
      clearTimeout(slow);
    }
  }

  function startUndo(view: JobView, onUndone: DoneOptions['onUndone']): void {
    undo(view, onUndone).catch(fail(`undo ${view.id}`, t('undoFailed')));
  }

  function showDone(view: JobView, { areWatchersUnknown, onUndone }: DoneOptions = {}): void {
    const { title, detail } = doneText(view);
    const skipped = view.skipped?.children ?? 0;
    const isPartial = view.isPartial || isPartialMove(view);
    const isNamed = !view.isPartial || isPartialMove(view);
    const onClick = () => startUndo(view, onUndone);
    toast({
      id: view.id,
      tone: skipped > 0 || isPartial ? 'info' : 'good',
      title:
        skipped > 0
          ? `${title} · ${t('list.skipped', { count: skipped })}`
          : isNamed
            ? title
            : partlyDone(view),
      detail: areWatchersUnknown === true && !isPartial ? t('effects.unknown') : detail,
      action: offersUndo(view) ? { label: t('undoNow'), onClick, isUndo: true } : undefined,
    });
  }

  return {
    showDone,
    startUndo,
    /** Takes over a job whose dialog is gone. With a scope, the user has confirmed it, but it has not begun. */
    adopt(job: Promise<JobView>, scope: ReviewScope | null): void {
      job
        .then((view) => runUnattended(client, view, scope))
        .then(({ ended, areWatchersUnknown }) => {
          if (ended.state === 'done') showDone(ended, { areWatchersUnknown });
          else if (ended.state !== 'cancelled' && ended.state !== 'waiting') showUnfinished(ended);
        })
        .catch(fail(undefined, t('unfinished')));
    },
  };
}
