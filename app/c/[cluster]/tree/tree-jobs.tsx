'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import type { CopyRequest } from '@/components/jobs/copy-dialog';
import { useRefusal } from '@/components/node/use-refusal';
import { lazyComponent } from '@/components/ui/lazy';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { useRowStats } from '@/lib/queries/live';
import { pagePaths } from '@/lib/queries/paths';
import { dropUploadOf } from '@/lib/queries/uploads';
import { nodeKey } from '@/lib/queries/tree-keys';
import { nodeQuery } from '@/lib/queries/znodes';
import { ValueChange } from '../value-change';
import type { SubtreeDialog } from './subtree-dialog';
import { useEarlyEnter } from './use-early-enter';

const CopyDialog = lazyComponent(() =>
  import('@/components/jobs/copy-dialog').then((module) => module.CopyDialog),
);
const SubtreeAclDialog = lazyComponent(() =>
  import('@/components/acl/subtree-acl-dialog').then((module) => module.SubtreeAclDialog),
);
const CleanupDialog = lazyComponent(() =>
  import('@/components/jobs/cleanup-dialog').then((module) => module.CleanupDialog),
);
const JobDialog = lazyComponent(() =>
  import('@/components/jobs/job-dialog').then((module) => module.JobDialog),
);

const ImportDialog = lazyComponent(() =>
  import('@/components/transfer/import-dialog').then((module) => module.ImportDialog),
);

const QuotaDialog = lazyComponent(() =>
  import('@/components/quota/quota-dialog').then((module) => module.QuotaDialog),
);

export interface TreeJobsProps {
  readonly cluster: ClusterInfo;
  /** The znode that the page shows. */
  readonly path: string;
  readonly dialog: SubtreeDialog | null;
  readonly onDialog: (dialog: SubtreeDialog | null) => void;
  readonly onDone: (request: JobRequest, view: JobView) => void;
  /** Called when the undo of a copy or move has removed the shown znode from `to`, so that the page returns to `from`. */
  readonly onReturn: (from: string, to: string) => void;
}

/** Returns a function that adds the shown `czxid` to a request to delete one path, so that a recreated znode is not deleted. */
function useShownZnode(cluster: string): (request: JobRequest) => JobRequest {
  const client = useQueryClient();
  const { rows } = useRowStats();
  return (request) => {
    if (request.kind !== 'deleteTree' || request.paths.length > 1) return request;
    const path = request.paths[0]!;
    const [opened] = client.getQueriesData<NodeResponse>({
      queryKey: nodeKey(cluster, path),
      type: 'active',
    });
    return { czxid: (opened?.[1] ?? rows.get(path))?.stat?.czxid, ...request };
  };
}

/**
 * Navigates to the destination after a copy or move to another cluster,
 * and back to the source if an undo removes the shown znode.
 */
function useCopyResults({ cluster, path, onDialog, onDone, onReturn }: TreeJobsProps) {
  const router = useRouter();
  // The toast outlives the dialog, and perhaps the page.
  const shown = useRef<{ place: string; onReturn: typeof onReturn }>(null);
  useEffect(() => {
    shown.current = { place: `${cluster.id}${path}`, onReturn };
    return () => void (shown.current = null);
  });
  return {
    onDone(request: CopyRequest, view: JobView): void {
      onDialog(null);
      onDone(request, view);
      if (view.cluster !== cluster.id) router.push(pagePaths.tree(view.cluster, request.to));
    },
    onUndone({ from, to, into }: CopyRequest, target: string): void {
      if (into || shown.current === null || !isWithin(shown.current.place, `${target}${to}`)) return;
      if (from.cluster === target) shown.current.onReturn(from.paths[0]!, to);
      else router.replace(pagePaths.tree(from.cluster, from.paths[0]));
    },
  };
}

/** Returns the copy, move or rename that a dialog is about. */
function copyOf(dialog: SubtreeDialog | null) {
  if (dialog?.kind === 'copy') return { from: dialog.from, isMove: dialog.isMove, at: dialog.at };
  if (dialog?.kind !== 'job' || dialog.isConfirmed !== true || dialog.request.kind !== 'moveTree')
    return null;
  const { from, to } = dialog.request;
  return { from, isMove: true, at: parentPath(to), renamedTo: to };
}

export function TreeJobs(props: TreeJobsProps) {
  const { cluster, dialog, onDialog, onDone } = props;
  const named = useCluster(dialog !== null && 'cluster' in dialog ? dialog.cluster : undefined);
  const withShownZnode = useShownZnode(cluster.id);
  const copyResults = useCopyResults(props);
  const copy = copyOf(dialog);
  const asks = dialog?.kind === 'copy' || (dialog?.kind === 'job' && dialog.isConfirmed !== true);
  const isConfirmed = useEarlyEnter(asks ? dialog : null, onDialog) || !asks;
  // A new key remounts the dialog, so that a request that replaces an unfinished one does not reuse its plan.
  const [opening, setOpening] = useState({ dialog, key: 0 });
  if (opening.dialog !== dialog) setOpening({ dialog, key: opening.key + 1 });
  if (dialog === null) return null;
  const close = (): void => {
    if (dialog.kind === 'job') dropUploadOf(dialog.cluster, dialog.request);
    onDialog(null);
  };
  const shared = { isConfirmed, valueChange: ValueChange, onClose: close };
  if (copy !== null)
    return <CopyDialog key={opening.key} cluster={cluster} {...copy} {...copyResults} {...shared} />;
  if (dialog.kind !== 'job') return <FormDialog {...props} dialog={dialog} />;
  const target = dialog.cluster === cluster.id ? cluster : named;
  if (target === undefined) return null;
  const { request } = dialog;
  const back =
    request.kind === 'deleteChildren' ? { kind: 'cleanup' as const, path: request.path } : dialog.back;
  return (
    <JobDialog
      key={opening.key}
      {...shared}
      cluster={target}
      request={withShownZnode(request)}
      reason={dialog.reason}
      onBack={back && (() => onDialog(back))}
      onDone={(view) => {
        close();
        dialog.onApplied?.(view);
        onDone(request, view);
      }}
    />
  );
}

/** The dialogs that ask for something before there is a plan. */
function FormDialog({ cluster, path, dialog, onDialog }: TreeJobsProps & { readonly dialog: SubtreeDialog }) {
  const refusal = useRefusal(cluster);
  const acl = useQueryClient().getQueryData(nodeQuery(cluster.id, path).queryKey)?.acl ?? null;
  const close = (): void => onDialog(null);
  if (dialog.kind === 'acl') {
    return (
      <SubtreeAclDialog
        cluster={cluster}
        initial={dialog.form}
        paths={dialog.paths}
        source={acl === null ? null : { path, acl }}
        onClose={close}
        onPlan={(request, form) =>
          onDialog({ kind: 'job', cluster: cluster.id, request, back: { ...dialog, form } })
        }
      />
    );
  }
  if (dialog.kind === 'cleanup') {
    return (
      <CleanupDialog
        path={dialog.path}
        onClose={close}
        onPlan={(request) => onDialog({ kind: 'job', cluster: cluster.id, request })}
      />
    );
  }
  if (dialog.kind === 'import') {
    return (
      <ImportDialog
        key={dialog.path}
        cluster={cluster.id}
        path={dialog.path}
        onClose={close}
        onPlan={(request) => onDialog({ kind: 'job', cluster: cluster.id, request })}
      />
    );
  }
  if (dialog.kind === 'quota') {
    // Same rule as on the server: without `edit` on the parent, a user could remove a quota that others set.
    const refused = refusal('edit', 'at', parentPath(dialog.path));
    return (
      <QuotaDialog key={dialog.path} cluster={cluster} path={dialog.path} refused={refused} onClose={close} />
    );
  }
  return null;
}
