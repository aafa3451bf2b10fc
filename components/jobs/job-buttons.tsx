'use client';

import { Download } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { ReviewDialogProps } from '@/components/review/review-dialog';
import { Button, buttonClass } from '@/components/ui/button';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';
import type { Downloads } from '@/lib/queries/download';
import { jobPlanUrl, jobReportUrl } from '@/lib/queries/jobs';
import { isAhead, isPartialCopy, purposeOf, shownCountOf, type JobSubject } from './job-subject';
import type { EarlyConfirm } from './use-early-confirm';
import type { JobForm } from './use-job-form';

export interface JobActions {
  /** Absent for a job that was planned elsewhere. */
  readonly early?: EarlyConfirm;
  readonly onClose: () => void;
  /** Returns to the form that made the request. */
  readonly onBack?: (() => void) | undefined;
  /** Plans again. Null if the original request is no longer known. */
  readonly onPlan: (() => void) | null;
  /** Plans to store a file that cannot be imported as the value of one znode. Null if the file is not available. */
  readonly onStore: (() => void) | null;
  /** Plans the undo of the whole job. Null if that is not offered. */
  readonly onUndo: (() => void) | null;
}

interface JobButtonsProps extends JobActions {
  readonly subject: JobSubject | undefined;
  readonly view: JobView | undefined;
  readonly form: JobForm;
  readonly isPlanning: boolean;
}

/** Returns the buttons for the state of a job. */
export function useJobButtons(
  props: JobButtonsProps,
): Pick<ReviewDialogProps, 'actions' | 'cancel' | 'instead' | 'confirm'> {
  const { subject, view, form, early, isPlanning, onClose, onBack, onPlan, onStore, onUndo } = props;
  const t = useTranslations('jobs');
  const common = useTranslations('common');
  const button = (label: string, run: (() => void) | null | undefined) =>
    run && (
      <Button disabled={form.isBusy} onClick={run}>
        {label}
      </Button>
    );
  if (isPlanning && early !== undefined) {
    const danger = subject !== undefined && jobKindOf(subject.kind).isDeletion;
    const label = t(early.isWaiting ? 'checking' : danger ? 'actions.deleteTree' : 'confirm');
    return { confirm: { label, danger, run: early.confirm } };
  }
  if (view === undefined)
    return {
      confirm: null,
      actions: button(t('back'), onBack),
      cancel: { label: common('cancel'), run: onClose },
    };
  const { state } = view;
  if (state === 'planning' || state === 'running')
    return {
      confirm: null,
      actions: button(t('stop'), form.stop),
      cancel: { label: t('hide'), run: onClose },
    };
  const hasEnded = ['done', 'failed', 'cancelled', 'refused'].includes(state);
  const isStorable = view.error?.storable === true && onStore !== null;
  const planAgain = hasEnded && state !== 'done' && !form.canRun && !isPartialCopy(view) ? onPlan : null;
  const next = isStorable ? onStore : planAgain;
  const run = {
    label: view.resumable
      ? t('resume')
      : t(`run.${purposeOf(view)}`, { count: shownCountOf(view, view.items) }),
    danger: view.ops.delete > 0 && view.move === undefined && form.submission.mode !== 'request',
    run: form.run,
  };
  const actions = (
    <>
      {(hasEnded || state === 'interrupted') &&
        view.done + view.unanswered > 0 &&
        view.mayUndo &&
        !view.isUndone &&
        button(t(early === undefined ? 'undoJob' : 'undoNow'), onUndo)}
      {(state === 'interrupted' || view.abandonAt !== undefined) && button(t('giveUp'), form.stop)}
      {state === 'waiting' && view.isOwn && button(t('approval.withdraw'), form.stop)}
      {state === 'planned' && button(t(view.kind === 'deleteChildren' ? 'cleanup.back' : 'back'), onBack)}
      {isStorable && button(t('planAgain'), planAgain)}
    </>
  );
  return {
    actions,
    instead: view.mayDecide
      ? { label: t('approval.refuse'), run: form.reject }
      : next && { label: t(isStorable ? 'storeAsItIs' : 'planAgain'), run: next, tone: 'primary' },
    cancel: { label: common(state === 'planned' && view.items > 0 ? 'cancel' : 'close'), run: onClose },
    confirm: view.mayDecide
      ? { label: t('approval.approve'), disabled: !form.isUnmaskingSettled, run: form.approve }
      : form.canRun
        ? run
        : null,
  };
}

/** Offers the plan before the job, and the report after it. */
export function FileLink({ view, linkTo }: Pick<Downloads, 'linkTo'> & { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { cluster, id, kind, state, items } = view;
  // Copies and moves read their values when they run, so a saved plan would not contain them. Nor can it hold quotas.
  const isSavable =
    state === 'planned' &&
    jobKindOf(kind).source === null &&
    view.move === undefined &&
    view.quotaChanges === undefined;
  const wasDeclined = view.approval !== null && (view.approval.decided?.how ?? 'refused') === 'refused';
  if (items === 0 || !(isSavable || (!isAhead(view) && !wasDeclined))) return null;
  const link = isSavable
    ? linkTo(jobPlanUrl(cluster, id))
    : { href: jobReportUrl(cluster, id), download: true };
  return (
    <a {...link} className={buttonClass('default', 'self-start')}>
      <Download aria-hidden size={14} />
      {t(isSavable ? 'savePlan' : 'report')}
    </a>
  );
}
