'use client';

import { useRef, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobView } from '@/lib/api/jobs';
import { useDownloads } from '@/lib/queries/download';
import type { useJobStep } from '@/lib/queries/jobs';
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
  readonly warnings?: ReactNode;
}

/** Shows a job from its plan to its report. Deletions require typing the name. Cancel has the initial focus. */
export function JobWindow(props: JobWindowProps) {
  const { cluster, subject, view, step, error, onRetry, onClose } = props;
  const downloads = useDownloads();
  const cancel = useRef<HTMLButtonElement>(null);
  const form = useJobForm(cluster, view, step);
  const title = useJobTitle(subject);
  return (
    <Dialog
      open
      size="large"
      cluster={cluster}
      onOpenChange={(open) => !open && onClose()}
      title={<span className="wrap-anywhere">{title}</span>}
      initialFocus={cancel}
      footer={
        <JobFooter
          {...props}
          form={form}
          busy={step.isPending}
          linkTo={downloads.linkTo}
          cancelRef={cancel}
        />
      }
    >
      <div className="flex flex-col gap-3">
        {view?.copy && <JobTargets cluster={cluster} copy={view.copy} />}
        {subject !== undefined && <UndoScope cluster={cluster.id} subject={subject} />}
        {view?.state !== 'done' && props.warnings}
        {error !== null && <ErrorNote error={error} onRetry={onRetry} />}
        {((view === undefined && error === null) || view?.state === 'planning') && (
          <Planning read={view?.read ?? 0} expected={view?.expected ?? null} />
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
  valueChange,
}: JobWindowProps & { readonly view: JobView; readonly form: JobForm }) {
  const t = useTranslations('jobs');
  const { id, state, items, approval } = view;
  const wasDeclined = state === 'refused' || (state === 'cancelled' && approval?.decided === null);
  return (
    <>
      <JobProposal view={view} />
      <JobApproval view={view} />
      {/* A job that failed before it had any items shows only its error. */}
      {(items > 0 || view.error === null) && <JobFacts view={view} />}
      {items > 0 && <JobItems cluster={cluster.id} view={view} valueChange={valueChange} />}
      {(form.canRun || view.mayDecide) && view.ops.delete > 0 && (
        <JobEffects key={id} cluster={cluster.id} id={id} />
      )}
      {form.canRun && <RunFields view={view} form={form} />}
      {view.mayDecide && <CommentField form={form} />}
      {state === 'planned' && items > 0 && <JobCommands cluster={cluster} id={id} />}
      {!isAhead(view) && !wasDeclined && <JobProgress view={view} />}
      {state === 'running' && <p className="text-xs text-ink-3">{t('goesOn')}</p>}
    </>
  );
}
