'use client';

import type { ComponentType } from 'react';
import { SystemWarnings } from '@/components/lenses/system-warnings';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobRequest, JobRequestOf, JobView } from '@/lib/api/jobs';
import { usePlannedJob } from '@/lib/queries/planned-job';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { JobWindow } from './job-window';
import { pathsToWarnAbout, subjectOfRequest } from './request-subject';
import { useDoneToast } from './use-done-toast';

type CleanupRequest = JobRequestOf<'deleteChildren'>;

export interface JobDialogProps {
  readonly cluster: ClusterView;
  readonly request: JobRequest;
  /** The time of the backup that the request restores, for the title until the plan arrives. */
  readonly backupAt?: number;
  readonly onClose: () => void;
  /** Returns to the form of a cleanup. */
  readonly onBack?: (request: CleanupRequest) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly onDone: (view: JobView) => void;
}

/** Shows the plan first. Nothing changes until the user confirms. */
export function JobDialog(props: JobDialogProps) {
  const { cluster, request, backupAt, onClose, onBack, onDone, valueChange } = props;
  const showDoneToast = useDoneToast();
  const { view, step, error, plan, drop } = usePlannedJob(cluster.id, request, (done) => {
    showDoneToast(done);
    // The dialog stays open, because it names the skipped children.
    if ((done.skipped?.children ?? 0) === 0) onDone(done);
  });
  const close = () => {
    drop();
    onClose();
  };
  const back = (cleanup: CleanupRequest) => () => {
    drop();
    onBack?.(cleanup);
  };
  // The user reviews the new plan, so it may cover a znode that was recreated.
  const planAgain = () => plan(request.kind === 'deleteTree' ? { ...request, czxid: undefined } : request);
  return (
    <JobWindow
      cluster={cluster}
      subject={view ?? subjectOfRequest(request, backupAt)}
      view={view}
      step={step}
      error={error}
      onRetry={planAgain}
      onClose={close}
      onBack={onBack !== undefined && request.kind === 'deleteChildren' ? back(request) : undefined}
      onPlan={planAgain}
      onStore={request.kind === 'import' ? () => plan({ ...request, asItIs: true }) : null}
      onUndo={null}
      valueChange={valueChange}
      warnings={pathsToWarnAbout(request, cluster.id).map((path) => (
        <SystemWarnings key={path} cluster={cluster.id} path={path} />
      ))}
    />
  );
}
