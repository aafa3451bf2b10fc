'use client';

import { useEffect, useEffectEvent, useRef, useState, type ComponentType } from 'react';
import type { ClusterInfo } from '@/lib/api/clusters';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { useJobEnd, usePlannedJob } from '@/lib/queries/planned-job';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { JobWindow, type RequestForm } from './job-window';
import { choicesOf, withChosen, withOptions, type Choice } from './plan-choices';
import { subjectOfRequest } from './request-subject';
import { useEarlyConfirm } from './use-early-confirm';
import { offersUndo, useJobToasts } from './use-job-toasts';

export interface JobDialogProps {
  readonly cluster: ClusterInfo;
  readonly request: JobRequest;
  /** The time of the backup that the request restores, for the title until the plan arrives. */
  readonly backupAt?: number;
  /** The user confirmed before the dialog had the focus. */
  readonly isConfirmed?: boolean;
  /** A confirmed job shows no dialog, unless it fails or needs a review. It checks for watchers instead. */
  readonly isQuiet?: boolean;
  readonly form?: RequestForm;
  readonly onClose: () => void;
  /** Returns to the form that made the request. */
  readonly onBack?: (() => void) | undefined;
  /** The reason that the user entered in that form. */
  readonly reason?: string | undefined;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly onDone: (view: JobView) => void;
  /** Called after Undo in the toast, when the dialog is gone. */
  readonly onUndone?: () => void;
}

/** Shows the plan first. Nothing changes until the user confirms. */
export function JobDialog(props: JobDialogProps) {
  const { cluster, backupAt, form, isQuiet = false, onClose, onBack, onDone, onUndone } = props;
  const toasts = useJobToasts();
  const revision = form?.revision ?? '';
  const [isShown, setShown] = useState(!isQuiet);
  const [choice, setChoice] = useState<Choice>({});
  const request = withOptions(props.request, choice.options);
  const job = usePlannedJob(cluster.id, form?.isValid === false ? null : request, revision);
  const { view, step, error, drop } = job;
  const scope = { checksWatchers: isQuiet };
  const hasFailed = error !== null || ['failed', 'cancelled', 'interrupted'].includes(view?.state ?? '');
  const early = useEarlyConfirm({
    view,
    step,
    hasFailed: hasFailed || form?.isValid === false,
    revision,
    isConfirmed: props.isConfirmed === true,
    scope,
    // A mistyped destination must not create parents unnoticed.
    wasPreviewed: (plan) =>
      jobKindOf(plan.kind).isPredictable === true &&
      (plan.newParents === undefined || form?.isTyped !== true),
  });
  useJobEnd(cluster.id, view, (done) => {
    toasts.showDone(done, { areWatchersUnknown: early.review?.areWatchersUnknown, onUndone });
    // The dialog stays open, because it names the skipped children.
    if ((done.skipped?.children ?? 0) === 0) onDone(done);
  });
  const isInProgress = view?.state === 'running' || (step.isPending && step.variables.step === 'run');
  const isClosed = useRef(false);
  useUnmount(() => {
    const created = job.latest();
    if (view?.state === 'running') toasts.adopt(Promise.resolve(view), null);
    else if (isClosed.current || created === null || view?.state === 'done') return;
    else if (isQuiet && (early.isWaiting || isInProgress)) toasts.adopt(created, scope);
  });
  const leave = (then: () => void) => () => {
    isClosed.current = true;
    drop();
    then();
  };
  const plan = (next: JobRequest): void => {
    early.forget();
    job.plan(next);
  };
  const choose = (options: NonNullable<Choice['options']>): void => {
    setChoice(withChosen(choice, options, view, revision));
    plan(withOptions(request, options));
  };
  // The user reviews the new plan, so it may cover a znode that was recreated.
  const planAgain = () => plan(request.kind === 'deleteTree' ? { ...request, czxid: undefined } : request);
  const needsUser = hasFailed || step.isError || form?.isValid === false || Boolean(early.review?.reason);
  if (needsUser && !isShown) setShown(true);
  if (!isShown) return null;
  return (
    <JobWindow
      cluster={cluster}
      subject={view ?? subjectOfRequest(request, cluster.id, backupAt)}
      view={view}
      step={step}
      error={error}
      early={early}
      requestForm={form}
      onRetry={planAgain}
      onClose={leave(onClose)}
      onBack={onBack && leave(onBack)}
      reason={props.reason}
      onPlan={planAgain}
      onStore={request.kind === 'import' ? () => choose({ asItIs: true }) : null}
      onUndo={
        view !== undefined && offersUndo(view)
          ? leave(() => {
              onClose();
              toasts.startUndo(view, onUndone);
            })
          : null
      }
      valueChange={props.valueChange}
      parentFacts={choice.revision === revision && !hasFailed ? choice.parentFacts : undefined}
      {...choicesOf({ request, view, choice, onChoose: choose })}
    />
  );
}

/** Ignores the trial unmount of React's development mode. */
function useUnmount(callback: () => void): void {
  const latest = useEffectEvent(callback);
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
    return () => {
      isMounted.current = false;
      queueMicrotask(() => isMounted.current || latest());
    };
  }, []);
}
