'use client';

import { Download, LoaderCircle } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { SubmitButton } from '@/components/ui/submit-fields';
import type { ClusterView } from '@/lib/api/clusters';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';
import type { Downloads } from '@/lib/queries/download';
import { jobPlanUrl, jobReportUrl } from '@/lib/queries/jobs';
import { isAhead, isPartialCopy, purposeOf, shownCountOf } from './job-subject';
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

interface JobFooterProps extends JobActions {
  readonly cluster: ClusterView;
  readonly view: JobView | undefined;
  readonly form: JobForm;
  readonly busy: boolean;
  readonly isPlanning: boolean;
  readonly linkTo: Downloads['linkTo'];
}

/** A shared key keeps this the same button across job states, so that it keeps the focus. */
const cancelKey = 'cancel';

export function JobFooter(props: JobFooterProps) {
  const { view, form, busy, early, onClose, onPlan, onStore, onUndo } = props;
  const t = useTranslations('jobs');
  const common = useTranslations('common');
  if ((view?.state === 'planning' && early === undefined) || view?.state === 'running') {
    return (
      <>
        {view.state === 'running' && (
          <Button data-cancel onClick={onClose}>
            {t('hide')}
          </Button>
        )}
        <Button key={cancelKey} data-cancel onClick={form.stop}>
          {t('stop')}
        </Button>
      </>
    );
  }
  const ended = view !== undefined && ['done', 'failed', 'cancelled', 'refused'].includes(view.state);
  const isStorable = view?.error?.storable === true && onStore !== null;
  return (
    <>
      {view !== undefined && <FileLink view={view} linkTo={props.linkTo} />}
      {ended && view.done + view.unanswered > 0 && view.mayUndo && !view.isUndone && onUndo !== null && (
        <Button onClick={onUndo}>{t(early === undefined ? 'undoJob' : 'undoNow')}</Button>
      )}
      {(view?.state === 'interrupted' || (view?.state === 'waiting' && view.isOwn)) && (
        <Button disabled={busy} onClick={form.stop}>
          {t(view.state === 'waiting' ? 'approval.withdraw' : 'giveUp')}
        </Button>
      )}
      {(view === undefined ? !props.isPlanning : view.state === 'planned') && props.onBack !== undefined && (
        <Button onClick={props.onBack}>{t(view?.kind === 'deleteChildren' ? 'cleanup.back' : 'back')}</Button>
      )}
      <Button key={cancelKey} data-cancel onClick={onClose}>
        {common(
          view === undefined || props.isPlanning || (view.state === 'planned' && view.items > 0)
            ? 'cancel'
            : 'close',
        )}
      </Button>
      {ended && view.state !== 'done' && !form.canRun && !isPartialCopy(view) && onPlan !== null && (
        <Button tone={isStorable ? 'default' : 'primary'} onClick={onPlan}>
          {t('planAgain')}
        </Button>
      )}
      {isStorable && (
        <Button tone="primary" onClick={onStore}>
          {t('storeAsItIs')}
        </Button>
      )}
      <MainButtons {...props} />
    </>
  );
}

/** Offers the plan before the job, and the report after it. */
function FileLink({ view, linkTo }: Pick<JobFooterProps, 'linkTo'> & { readonly view: JobView }) {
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
    <a {...link} className={buttonClass('quiet', 'mr-auto')}>
      <Download aria-hidden size={14} />
      {t(isSavable ? 'savePlan' : 'report')}
    </a>
  );
}

/** The Enter that opened the dialog may still be held down. */
function ignoreRepeat(event: KeyboardEvent): void {
  if (event.repeat && event.key === 'Enter') event.preventDefault();
}

function MainButtons({ cluster, view, form, busy, early, isPlanning }: JobFooterProps) {
  const t = useTranslations('jobs');
  const { submission, decision } = form;
  // The same element as the button below, so that it keeps the focus when the plan arrives.
  if (isPlanning && early !== undefined)
    return (
      <SubmitButton
        submission={{ ...submission, mode: 'direct', isReady: true }}
        cluster={cluster}
        icon={early.isWaiting ? LoaderCircle : undefined}
        onKeyDown={ignoreRepeat}
        onClick={early.confirm}
      >
        {t('confirm')}
      </SubmitButton>
    );
  if (view === undefined) return null;
  if (view.mayDecide) {
    const pending = decision.isPending ? decision.variables.decision : null;
    return (
      <>
        <Button busy={pending === 'refuse'} disabled={pending !== null} onClick={form.reject}>
          {t('approval.refuse')}
        </Button>
        <ConfirmButton
          cluster={cluster}
          busy={pending === 'approve'}
          disabled={pending !== null}
          onClick={form.approve}
        >
          {t('approval.approve')}
        </ConfirmButton>
      </>
    );
  }
  if (!form.canRun) return null;
  return (
    <SubmitButton
      submission={submission}
      cluster={cluster}
      danger={view.ops.delete > 0 && submission.mode !== 'request'}
      busy={busy}
      onKeyDown={ignoreRepeat}
      onClick={() => form.run()}
    >
      {view.resumable ? t('resume') : t(`run.${purposeOf(view)}`, { count: shownCountOf(view, view.items) })}
    </SubmitButton>
  );
}
