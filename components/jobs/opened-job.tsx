'use client';

import { useState, type ComponentType } from 'react';
import type { ClusterInfo } from '@/lib/api/clusters';
import { useJob, useJobStep } from '@/lib/queries/jobs';
import { useJobEnd } from '@/lib/queries/planned-job';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { JobDialog } from './job-dialog';
import { JobWindow } from './job-window';
import { useJobToasts } from './use-job-toasts';

export interface OpenedJobProps {
  readonly cluster: ClusterInfo;
  readonly id: string;
  readonly onClose: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
  /** Null if changes are not allowed. */
  readonly onUndo: ((job: string) => void) | null;
}

/** Shows an existing job, which the user can follow, stop, resume, abandon or undo. */
export function OpenedJob({ cluster, id, onClose, onUndo, valueChange }: OpenedJobProps) {
  const job = useJob(cluster.id, id);
  const step = useJobStep(cluster.id);
  const view = job.data;
  useJobEnd(cluster.id, view, useJobToasts().showDone);
  const [isProtected, setProtected] = useState(false);
  const isProposed = view?.proposal !== undefined && view.state === 'planned';
  if (isProtected && isProposed)
    return (
      <JobDialog
        cluster={cluster}
        request={{ kind: 'change', change: { op: 'proposed', path: view.path, job: id }, parentAcl: true }}
        valueChange={valueChange}
        onClose={onClose}
        // The proposal cannot run anymore, because its znode exists.
        onDone={() => {
          step.mutate({ id, step: 'stop' });
          onClose();
        }}
      />
    );
  return (
    <JobWindow
      cluster={cluster}
      subject={view}
      view={view}
      step={step}
      error={job.error}
      onRetry={() => void job.refetch()}
      onClose={onClose}
      // A proposal that already has its parent's ACL has no other to return to.
      onParentAcl={isProposed && view.exposed?.isProtected !== true ? setProtected : undefined}
      onPlan={null}
      onStore={null}
      onUndo={onUndo && (() => onUndo(id))}
      valueChange={valueChange}
    />
  );
}
