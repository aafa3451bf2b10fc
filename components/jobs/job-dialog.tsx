'use client';

import type { ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { SystemWarnings } from '@/components/lenses/system-warnings';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { usePlannedJob } from '@/lib/queries/planned-job';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { JobWindow } from './job-window';
import { UndoScope } from './undo-scope';
import { useDoneToast } from './use-done-toast';

const warnedMax = 3;

export interface JobDialogProps {
  readonly cluster: ClusterView;
  readonly request: JobRequest;
  readonly onClose: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly onDone: (view: JobView) => void;
}

/** Shows the plan first. Nothing changes until the user confirms. */
export function JobDialog({ cluster, request, onClose, onDone, valueChange }: JobDialogProps) {
  const t = useTranslations('jobs');
  const kinds = useTranslations('journal.kinds');
  const showDoneToast = useDoneToast();
  const { view, step, error, plan, drop } = usePlannedJob(cluster.id, request, (done) => {
    showDoneToast(done);
    onDone(done);
  });
  const close = () => {
    drop();
    onClose();
  };
  return (
    <JobWindow
      cluster={cluster}
      // The title is a question only until the job starts.
      title={
        view === undefined || view.state === 'planning' || view.state === 'planned'
          ? t(`titles.${request.kind}`, { path: pathOf(request) })
          : `${kinds(view.kind)} · ${view.path}`
      }
      view={view}
      step={step}
      error={error}
      onRetry={() => plan(request)}
      onClose={close}
      onPlan={() => plan(request)}
      onStore={request.kind === 'import' ? () => plan({ ...request, asItIs: true }) : null}
      onRestore={null}
      valueChange={valueChange}
      warnings={
        request.kind === 'undoChanges' ? (
          <UndoScope request={request} />
        ) : (
          pathsToWarnAbout(request, cluster.id).map((path) => (
            <SystemWarnings key={path} cluster={cluster.id} path={path} />
          ))
        )
      }
    />
  );
}

/** Returns the first few paths that the job deletes from this cluster, to show warnings for them. */
function pathsToWarnAbout(request: JobRequest, cluster: string): readonly string[] {
  if (request.kind === 'deleteTree') return request.paths.slice(0, warnedMax);
  const isMoved = request.kind === 'moveTree' && request.from.cluster === cluster;
  return isMoved ? request.from.paths.slice(0, warnedMax) : [];
}

function pathOf(request: JobRequest): string {
  switch (request.kind) {
    case 'deleteTree':
    case 'aclTree':
      return oneOf(request.paths);
    case 'copyTree':
    case 'moveTree':
      return oneOf(request.from.paths);
    case 'import':
    case 'undoChanges':
    case 'bringOver':
      return request.path;
    case 'change':
      return request.change.path;
    case 'restore':
      return '';
  }
}

function oneOf(paths: readonly string[]): string {
  return paths.length === 1 ? (paths[0] ?? '') : `(${paths.length})`;
}
