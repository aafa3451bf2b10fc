'use client';

import type { ComponentType, FormEvent, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ClusterView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import type { JobView } from '@/lib/api/jobs';
import { useDownloads } from '@/lib/queries/download';
import type { useJobStep } from '@/lib/queries/jobs';
import { AclClients } from './acl-clients';
import { JobApproval, JobProposal } from './job-approval';
import { JobCommands } from './job-commands';
import { JobEffects } from './job-effects';
import { JobFacts, Planning } from './job-facts';
import { CommentField, RunFields } from './job-fields';
import { JobFooter, type JobActions } from './job-footer';
import { JobItems } from './job-items';
import { JobProgress } from './job-progress';
import { isAhead, type JobSubject } from './job-subject';
import { JobTargets } from './job-targets';
import { UndoScope } from './undo-scope';
import { useJobFocus } from './use-job-focus';
import { useJobForm, type JobForm } from './use-job-form';
import { useJobTitle } from './use-job-words';

export interface JobWindowProps extends JobActions {
  readonly cluster: ClusterView;
  /** Both are undefined while loading. */
  readonly subject: JobSubject | undefined;
  readonly view: JobView | undefined;
  readonly step: ReturnType<typeof useJobStep>;
  readonly error: Error | null;
  readonly onRetry: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly reason?: string | undefined;
  readonly warnings?: ReactNode;
  readonly requestForm?: RequestForm | undefined;
}

/** Fields above the plan, in which the user changes the request until the job begins. */
export interface RequestForm {
  readonly fields: ReactNode;
  readonly isValid: boolean;
  /** Changes with the request. */
  readonly revision: string;
  /** The user entered the destination. */
  readonly isTyped: boolean;
  /** Shown if the destination exists. */
  readonly ifTaken?: ReactNode;
}

/** Shows a job from its plan to its report. */
export function JobWindow(props: JobWindowProps) {
  const { cluster, subject, view, step, error, early, requestForm, onRetry, onClose } = props;
  const t = useTranslations('jobs');
  const downloads = useDownloads();
  const form = useJobForm(cluster, view, step, props.reason);
  const title = useJobTitle(subject);
  const reason = view?.state === 'planned' ? early?.review?.reason : null;
  // Somebody who follows a link to another's plan must not run it by accident.
  const offersRun = early !== undefined || (view?.kind === 'restore' && view.proposal === undefined);
  const { body, initialFocus, submit } = useJobFocus(
    `${view?.id} ${view?.state} ${reason}`,
    offersRun,
    Boolean(reason),
  );
  const hasBegun =
    view !== undefined && (view.state === 'running' || view.done > 0 || view.approval !== null);
  const fields = hasBegun ? undefined : requestForm?.fields;
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    submit();
  };
  const isPlanning =
    view === undefined ? error === null && requestForm?.isValid !== false : view.state === 'planning';
  return (
    <Dialog
      open
      size={requestForm === undefined ? 'large' : 'medium'}
      cluster={cluster}
      onOpenChange={(open) => !open && onClose()}
      title={<span className="wrap-anywhere">{title}</span>}
      initialFocus={initialFocus}
      onSubmit={early && submit}
      losesInput={hasBegun ? false : undefined}
      footer={
        <JobFooter
          {...props}
          form={form}
          busy={step.isPending}
          linkTo={downloads.linkTo}
          isPlanning={isPlanning}
        />
      }
    >
      <div ref={body} className="flex flex-col gap-3">
        {reason && (
          <p
            role="alert"
            className="rounded-base bg-accent-soft px-3 py-2 text-sm font-medium text-accent-text"
          >
            {t(`notRun.${reason === 'ephemerals' && view?.kind === 'moveTree' ? 'split' : reason}`)}
          </p>
        )}
        {fields !== undefined && (
          <form className="flex flex-col gap-3" onSubmit={onSubmit}>
            {fields}
          </form>
        )}
        {fields === undefined && view?.copy && <JobTargets cluster={cluster} copy={view.copy} />}
        {subject !== undefined && <UndoScope cluster={cluster.id} subject={subject} />}
        {view?.state !== 'done' && props.warnings}
        {error !== null && <ErrorNote error={error} onRetry={onRetry} />}
        {(isApiError(error, 'NODE_EXISTS') || view?.error?.code === 'NODE_EXISTS') && requestForm?.ifTaken}
        {isPlanning && (
          <Planning read={view?.read ?? 0} expected={view?.expected ?? null} speed={view?.speed} />
        )}
        {view !== undefined && view.state !== 'planning' && <JobBody {...props} view={view} form={form} />}
        {[step.error, form.decision.error, downloads.error].map(
          (failure, index) => failure !== null && <ErrorNote key={index} error={failure} />,
        )}
      </div>
    </Dialog>
  );
}

function JobBody({
  cluster,
  view,
  form,
  early,
  valueChange,
}: JobWindowProps & { readonly view: JobView; readonly form: JobForm }) {
  const t = useTranslations('jobs');
  const { id, state, items, approval } = view;
  const wasDeclined = state === 'refused' || (state === 'cancelled' && approval?.decided === null);
  return (
    <>
      <JobProposal view={view} />
      <JobApproval view={view} />
      {/* Progress and failures come first, because the plan can be long. */}
      {!isAhead(view) && !wasDeclined && <JobProgress view={view} />}
      {/* A job that failed before it had any items shows only its error. */}
      {(items > 0 || view.error === null) && <JobFacts view={view} />}
      {(form.canRun || state === 'waiting') && view.aclChange !== undefined && (
        <AclClients key={`clients ${id}`} cluster={cluster.id} id={id} paths={view.aclChange.paths} />
      )}
      {items > 0 && <JobItems cluster={cluster.id} view={view} valueChange={valueChange} />}
      {(form.canRun || view.mayDecide) && view.ops.delete > 0 && (
        <JobEffects key={id} cluster={cluster.id} id={id} known={early?.review?.effects} />
      )}
      {form.canRun && <RunFields view={view} form={form} />}
      {view.mayDecide && <CommentField form={form} />}
      {state === 'planned' && items > 0 && <JobCommands cluster={cluster} id={id} />}
      {state === 'running' && <p className="text-xs text-ink-3">{t('goesOn')}</p>}
    </>
  );
}
