'use client';

import type { ComponentType, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ChangeGroups } from '@/components/review/change-groups';
import type { ParentFacts } from '@/components/review/parent-notes';
import { ReviewDialog } from '@/components/review/review-dialog';
import { useAdvice } from '@/components/review/use-advice';
import { Detail } from '@/components/ui/detail';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { Advice } from '@/lib/api/advice';
import { rootsFirst, withPlanFacts } from '@/lib/api/advice-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { jobKindOf } from '@/lib/api/job-kinds';
import { asksForAcl, deletesOneEphemeral, undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { useDownloads, type Downloads } from '@/lib/queries/download';
import type { useJobStep } from '@/lib/queries/jobs';
import { AclChangeFacts } from './acl-change-facts';
import { AclClients } from './acl-clients';
import { JobApproval, JobProposal } from './job-approval';
import { FileLink, useJobButtons, type JobActions } from './job-buttons';
import { JobCommands } from './job-commands';
import { JobEffects } from './job-effects';
import { PlanMethod, PlanSize, UndoableDeletion } from './job-facts';
import { CommentField, RunFields, UnmaskingField } from './job-fields';
import { JobItems } from './job-items';
import { JobNotes } from './job-notes';
import { JobProgress, Planning } from './job-progress';
import { isAhead, mayRun, type JobSubject } from './job-subject';
import { JobTargets } from './job-targets';
import { UndoScope } from './undo-scope';
import { useJobForm, type JobForm } from './use-job-form';
import { useJobTitle } from './use-job-words';

export interface JobWindowProps extends JobActions {
  readonly cluster: ClusterInfo;
  /** Both are undefined while loading. */
  readonly subject: JobSubject | undefined;
  readonly view: JobView | undefined;
  readonly step: ReturnType<typeof useJobStep>;
  readonly error: Error | null;
  readonly onRetry: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly reason?: string | undefined;
  readonly onParentAcl?: (isUsed: boolean) => void;
  /** Keeps that choice on the screen while the job is planned again. */
  readonly parentFacts?: ParentFacts | undefined;
  readonly requestForm?: RequestForm | undefined;
  /** Options with which the job is planned again. */
  readonly aclChoices?: ReactNode;
  readonly counterChoice?: ReactNode;
  readonly textChoices?: ReactNode;
  /** One of them must be chosen first. */
  readonly isUndecided?: boolean;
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

const withoutPlan = { isPending: false, exposed: undefined, inheritance: undefined, access: undefined };

/** Shows a job from its plan to its report. */
export function JobWindow(props: JobWindowProps) {
  const { cluster, subject, step, error, early, requestForm } = props;
  const t = useTranslations('jobs');
  const downloads = useDownloads();
  const loaded = useAdvice(
    cluster.id,
    props.view && mayRun(props.view) && props.view.items > 0 ? props.view.id : [],
  );
  // A new plan is not offered without its advice, or while it is checked for an earlier confirmation.
  const isHeld =
    early !== undefined && props.view?.state === 'planned' && (loaded.isPending || early.isWaiting);
  const view = isHeld ? { ...props.view!, state: 'planning' as const } : props.view;
  const isAsking = props.aclChoices !== undefined && view !== undefined && asksForAcl(view);
  const plan = view?.state === 'planning' || isAsking ? undefined : view;
  const form = useJobForm(cluster, view, step, props.reason);
  const isPlanning =
    view === undefined ? error === null && requestForm?.isValid !== false : view.state === 'planning';
  const buttons = useJobButtons({ ...props, view: isAsking ? undefined : view, form, isPlanning });
  const reason = view?.state === 'planned' ? early?.review?.reason : null;
  const hasBegun =
    view !== undefined && (view.state === 'running' || view.done > 0 || view.approval !== null);
  const fields = hasBegun ? undefined : requestForm?.fields;
  // Somebody who follows a link to another's plan must not run it by accident.
  const offersRun =
    !view?.mayDecide && (early !== undefined || (view?.kind === 'restore' && view.proposal === undefined));
  const advice =
    plan === undefined ? { ...loaded, ...withoutPlan, ...props.parentFacts } : withPlanFacts(loaded, plan);
  return (
    <ReviewDialog
      {...buttons}
      confirm={
        buttons.confirm && props.isUndecided
          ? { ...buttons.confirm, disabled: true, run: () => undefined }
          : buttons.confirm
      }
      cluster={cluster}
      title={useJobTitle(subject)}
      advice={advice}
      plan={plan}
      textChoices={!hasBegun && props.textChoices}
      onParentAcl={hasBegun ? undefined : props.onParentAcl}
      options={
        <>
          {plan && <JobOptions {...props} view={plan} form={form} />}
          {!hasBegun && props.counterChoice}
        </>
      }
      submission={form.canRun ? form.submission : undefined}
      details={
        plan !== undefined &&
        plan.items > 0 && <JobDetails {...props} view={plan} form={form} linkTo={downloads.linkTo} />
      }
      startsDetailed={
        plan !== undefined &&
        (plan.mayDecide || plan.proposal !== undefined || (early === undefined && !isAhead(plan)))
      }
      error={form.error ?? downloads.error}
      isBusy={form.isBusy}
      focus={!offersRun || !(buttons.confirm ?? fields) ? 'cancel' : reason ? 'confirm' : 'request'}
      losesInput={hasBegun ? false : undefined}
      staysOpen={fields !== undefined}
      onClose={props.onClose}
    >
      {reason && (
        <p role="alert" className="font-medium text-accent-text">
          {t(
            `notRun.${reason === 'watchers' ? reason : reason === 'ephemerals' && view?.kind === 'moveTree' ? 'split' : 'plan'}`,
          )}
        </p>
      )}
      {fields ?? (view?.copy && <JobTargets cluster={cluster} copy={view.copy} />)}
      {subject !== undefined && <UndoScope cluster={cluster.id} subject={subject} />}
      {error !== null && (
        <ErrorNote error={error} onRetry={isApiError(error, 'NODE_EXISTS') ? undefined : props.onRetry} />
      )}
      {(isApiError(error, 'NODE_EXISTS') || view?.error?.code === 'NODE_EXISTS') && requestForm?.ifTaken}
      {!hasBegun && props.aclChoices}
      {isPlanning && (
        <Planning read={view?.read ?? 0} expected={view?.expected ?? null} speed={view?.speed} />
      )}
      {plan && <JobChange view={plan} advice={advice} needsText={form.expected !== null} />}
    </ReviewDialog>
  );
}

function JobChange({
  view,
  advice: { groups, unchecked },
  needsText,
}: {
  readonly view: JobView;
  readonly advice: Advice;
  readonly needsText: boolean;
}) {
  const t = useTranslations('jobs');
  const { state, approval, ops } = view;
  const wasDeclined = state === 'refused' || (state === 'cancelled' && approval?.decided === null);
  const listed = groups.reduce((sum, { paths }) => sum + paths.length, 0);
  const isCut = listed > 0 && listed < ops.create + ops.set + ops.acl + ops.delete;
  const isNamed = view.kind === 'deleteTree' || view.kind === 'change';
  const isOneLine = isNamed && view.items === 1 && Boolean(groups[0]?.value ?? groups[0]?.acl);
  // The title and the button of a replacement have its size.
  const isCounted = view.kind === 'replaceText' && listed > 0 && view.unchanged === 0;
  const isUndoable =
    jobKindOf(view.kind).isDeletion && view.items > 0 && view.mayUndo && undoCoverage(view) === 'all';
  // The title names a small subtree, and Details lists its znodes.
  const isBrief = isUndoable && !needsText && isNamed && view.roots === 1 && view.items > 1;
  return (
    <>
      <JobProposal view={view} />
      <JobApproval view={view} />
      {!isAhead(view) && !wasDeclined && <JobProgress view={view} />}
      {isAhead(view) && (
        <>
          {!isBrief && (
            <ChangeGroups
              groups={rootsFirst(view, groups)}
              path={isNamed ? view.path : undefined}
              plan={view}
            />
          )}
          {deletesOneEphemeral(view) ? (
            <p>{t('deletion.ephemeral')}</p>
          ) : isUndoable && !needsText ? (
            <UndoableDeletion view={view} />
          ) : (
            !isOneLine && !isCounted && <PlanSize view={view} />
          )}
          {(isCut || groups.some(({ value }) => value?.isPartial)) && (
            <p className="text-xs text-ink-2">{t('cut')}</p>
          )}
          {view.liveSources !== undefined && ops.create > 1 && (
            <p className="text-xs text-ink-2">{t('live.notAtOnce')}</p>
          )}
          {unchecked > 0 && <p className="text-xs text-ink-2">{t('unchecked', { count: unchecked })}</p>}
        </>
      )}
      {view.aclChange !== undefined && <AclChangeFacts facts={view.aclChange} />}
    </>
  );
}

type PartProps = JobWindowProps & { readonly view: JobView; readonly form: JobForm };

function JobOptions({ cluster, view, form, early }: PartProps) {
  const { id, aclChange } = view;
  const effects = early?.review?.effects;
  return (
    <>
      {/* A job that failed before it had any items shows only its error. */}
      {(view.items > 0 || view.error === null) && <JobNotes view={view} />}
      {(form.canRun || view.state === 'waiting') && aclChange !== undefined && (
        <AclClients key={`clients ${id}`} cluster={cluster.id} id={id} paths={aclChange.paths} />
      )}
      {(form.canRun || view.mayDecide) && view.ops.delete > 0 && (
        <Detail unless={effects !== undefined}>
          <JobEffects key={id} cluster={cluster.id} id={id} known={effects} />
        </Detail>
      )}
      {form.canRun && <RunFields view={view} form={form} />}
      {view.mayDecide && <UnmaskingField view={view} form={form} />}
      {view.mayDecide && <CommentField form={form} />}
    </>
  );
}

function JobDetails({ cluster, view, valueChange, linkTo }: PartProps & Pick<Downloads, 'linkTo'>) {
  return (
    <div data-wide className="flex flex-col gap-3">
      <JobItems cluster={cluster.id} view={view} valueChange={valueChange} />
      {mayRun(view) && <PlanMethod view={view} />}
      {view.state === 'planned' && <JobCommands cluster={cluster} id={view.id} />}
      <FileLink view={view} linkTo={linkTo} />
    </div>
  );
}
