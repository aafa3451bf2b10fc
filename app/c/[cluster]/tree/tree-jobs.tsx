'use client';

import { useQueryClient } from '@tanstack/react-query';
import dynamic from 'next/dynamic';
import { useRefusal } from '@/components/node/use-refusal';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import { parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { useRowStats } from '@/lib/queries/live';
import { dropUploadOf } from '@/lib/queries/uploads';
import { nodeKey } from '@/lib/queries/tree-keys';
import { nodeQuery } from '@/lib/queries/znodes';
import { ValueChange } from '../value-change';
import type { SubtreeDialog } from './subtree-dialog';

const CopyDialog = dynamic(
  () => import('@/components/jobs/copy-dialog').then((module) => module.CopyDialog),
  { ssr: false },
);
const AclDialog = dynamic(() => import('@/components/jobs/acl-dialog').then((module) => module.AclDialog), {
  ssr: false,
});
const CleanupDialog = dynamic(
  () => import('@/components/jobs/cleanup-dialog').then((module) => module.CleanupDialog),
  { ssr: false },
);
const JobDialog = dynamic(() => import('@/components/jobs/job-dialog').then((module) => module.JobDialog), {
  ssr: false,
});

const ImportDialog = dynamic(
  () => import('@/components/transfer/import-dialog').then((module) => module.ImportDialog),
  { ssr: false },
);

const QuotaDialog = dynamic(
  () => import('@/components/quota/quota-dialog').then((module) => module.QuotaDialog),
  { ssr: false },
);

export interface TreeJobsProps {
  readonly cluster: ClusterView;
  /** The znode that the page shows. */
  readonly path: string;
  readonly dialog: SubtreeDialog | null;
  readonly onDialog: (dialog: SubtreeDialog | null) => void;
  readonly onDone: (request: JobRequest, view: JobView) => void;
}

/** Returns a function that ties the deletion of one path to the znode that the pane or the tree shows there. */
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

export function TreeJobs({ cluster, path, dialog, onDialog, onDone }: TreeJobsProps) {
  const named = useCluster(dialog !== null && 'cluster' in dialog ? dialog.cluster : undefined);
  const refusal = useRefusal(cluster);
  const acl = useQueryClient().getQueryData(nodeQuery(cluster.id, path).queryKey)?.acl ?? null;
  const withShownZnode = useShownZnode(cluster.id);
  if (dialog === null) return null;
  const close = (): void => {
    if (dialog.kind === 'job') dropUploadOf(dialog.cluster, dialog.request);
    onDialog(null);
  };
  if (dialog.kind === 'copy') {
    return (
      <CopyDialog
        key={dialog.from.paths.join()}
        cluster={dialog.from.cluster}
        paths={dialog.from.paths}
        onClose={close}
        onPlan={(target, request) => onDialog({ kind: 'job', cluster: target, request })}
      />
    );
  }
  if (dialog.kind === 'acl') {
    return (
      <AclDialog
        paths={dialog.paths}
        source={acl === null ? null : { path, acl }}
        onClose={close}
        onPlan={(request) => onDialog({ kind: 'job', cluster: cluster.id, request })}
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
  const target = (dialog.cluster ?? cluster.id) === cluster.id ? cluster : named;
  if (target === undefined) return null;
  const { request } = dialog;
  return (
    <JobDialog
      key={request.kind}
      cluster={target}
      request={withShownZnode(request)}
      valueChange={ValueChange}
      onClose={close}
      onBack={({ path: parent }) => onDialog({ kind: 'cleanup', path: parent })}
      onDone={(view) => {
        close();
        onDone(request, view);
      }}
    />
  );
}
