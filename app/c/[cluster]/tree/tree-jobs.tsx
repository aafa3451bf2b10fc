'use client';

import { useQueryClient } from '@tanstack/react-query';
import {
  CopyPlus,
  DatabaseBackup,
  Download,
  Gauge,
  GitCompareArrows,
  ListChecks,
  Search,
  Shield,
  Trash2,
  Upload,
} from 'lucide-react';
import dynamic from 'next/dynamic';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import type { Action } from '@/components/ui/actions';
import { useRefusal } from '@/components/node/use-refusal';
import { useToast } from '@/components/ui/toast';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { useStartExport, type ExportParams } from '@/lib/queries/exports';
import { useRowStats } from '@/lib/queries/live';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { dropUploadOf } from '@/lib/queries/uploads';
import { nodeKey } from '@/lib/queries/tree-keys';
import { nodeQuery } from '@/lib/queries/znodes';
import { ValueChange } from '../value-change';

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

/** The open dialog for an action on one or more subtrees. */
export type SubtreeDialog =
  | { readonly kind: 'job'; readonly cluster: string; readonly request: JobRequest }
  | { readonly kind: 'copy'; readonly paths: readonly string[] }
  | { readonly kind: 'acl'; readonly paths: readonly string[] }
  | { readonly kind: 'cleanup'; readonly path: string }
  | { readonly kind: 'quota'; readonly path: string }
  | { readonly kind: 'import'; readonly path: string };

export function deletionOf(cluster: string, paths: readonly string[]): SubtreeDialog {
  return { kind: 'job', cluster, request: { kind: 'deleteTree', paths: [...paths] } };
}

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
        key={dialog.paths.join()}
        cluster={cluster.id}
        paths={dialog.paths}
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

/** Returns a function that starts an export and shows a toast if it cannot start. */
function useExportTo(cluster: string): (paths: readonly string[], format: ExportParams['format']) => void {
  const t = useTranslations('transfer.exports');
  const toast = useToast();
  const { mutate } = useStartExport();
  return (paths, format) =>
    mutate(
      { cluster, paths, format },
      { onError: (error) => toast({ tone: 'danger', title: t('notBegun'), detail: error.message }) },
    );
}

function useReadingActions(cluster: string, path: string): readonly Action[] {
  const search = useTranslations('search');
  const compare = useTranslations('compare');
  const checks = useTranslations('node.checks');
  const actions = useTranslations('node.actions');
  const may = usePermissions(cluster);
  const router = useRouter();
  return [
    {
      id: 'search',
      icon: Search,
      label: search('menu'),
      run: () => router.push(pagePaths.search(cluster, path)),
    },
    {
      id: 'compare',
      icon: GitCompareArrows,
      label: `${compare('menu')}…`,
      run: () => router.push(pagePaths.compare(cluster, { left: `tree:${cluster}:${path}` })),
    },
    {
      id: 'check',
      icon: ListChecks,
      label: checks('add'),
      // A check changes no znode, so a read-only cluster can have one too.
      disabled: !may.at('edit', path),
      hint: may.at('edit', path) ? undefined : actions('notGranted', { right: 'edit' }),
      run: () => router.push(pagePaths.checks(cluster, path)),
    },
  ];
}

const exportActions = [
  ['export', 'backup'],
  ['exportCsv', 'csv'],
  ['exportFiles', 'zip'],
] as const;

export function useJobActions(
  cluster: ClusterView,
  path: string,
  onDialog: (dialog: SubtreeDialog) => void,
): (node: NodeResponse | undefined) => readonly Action[] {
  const t = useTranslations('jobs.menu');
  const transfer = useTranslations('transfer');
  const quota = useTranslations('quota');
  const backups = useTranslations('backups');
  const router = useRouter();
  const reading = useReadingActions(cluster.id, path);
  const exportTo = useExportTo(cluster.id);
  const refusal = useRefusal(cluster);
  return (node) => {
    const missing = node === undefined;
    const disabledBy = (refused: string | null) => ({
      disabled: refused !== null || missing,
      hint: refused ?? undefined,
    });
    const acl = node?.acl ?? null;
    return [
      ...reading,
      {
        id: 'copy',
        icon: CopyPlus,
        label: `${t('copy')}…`,
        ...disabledBy(refusal('read', 'below', path)),
        ...(path === '/' && { disabled: true }),
        run: () => onDialog({ kind: 'copy', paths: [path] }),
      },
      {
        id: 'acl',
        icon: Shield,
        label: `${t('acl')}…`,
        ...disabledBy(refusal('acl', 'below', path)),
        ...(acl === null && { disabled: true }),
        run: () =>
          acl !== null &&
          onDialog({ kind: 'job', cluster: cluster.id, request: { kind: 'aclTree', paths: [path], acl } }),
      },
      {
        id: 'cleanup',
        icon: Trash2,
        label: `${t('cleanup')}…`,
        ...disabledBy(refusal('delete', 'below', path)),
        ...((path === '/' || isSystem(path) || node?.stat?.numChildren === 0) && { disabled: true }),
        run: () => onDialog({ kind: 'cleanup', path }),
      },
      {
        id: 'quota',
        icon: Gauge,
        label: `${quota('menu')}…`,
        disabled: missing || path === '/' || isSystem(path),
        run: () => onDialog({ kind: 'quota', path }),
      },
      {
        id: 'import',
        icon: Upload,
        label: `${transfer('import')}…`,
        ...disabledBy(refusal('jobs', 'below', path) ?? refusal('edit', 'below', path)),
        run: () => onDialog({ kind: 'import', path }),
      },
      ...exportActions.map(([id, format]) => ({
        id,
        icon: Download,
        label: transfer(id),
        disabled: missing,
        run: () => exportTo([path], format),
      })),
      {
        id: 'backup',
        icon: DatabaseBackup,
        label: `${backups('menu')}…`,
        ...disabledBy(refusal('backups', 'below', path)),
        run: () => router.push(pagePaths.backups(cluster.id, path)),
      },
    ];
  };
}

export function useMarkedActions(
  cluster: ClusterView,
  onDialog: (dialog: SubtreeDialog) => void,
): (paths: readonly string[]) => readonly Action[] {
  const t = useTranslations('tree.marks');
  const exportTo = useExportTo(cluster.id);
  const actions = useTranslations('node.actions');
  const refusal = useRefusal(cluster);
  const refused = (right: 'acl' | 'delete', paths: readonly string[]) => {
    const hint = paths.map((path) => refusal(right, 'below', path)).find((one) => one !== null);
    return { disabled: hint !== undefined, hint: hint ?? undefined };
  };
  return (paths) => [
    {
      id: 'markedCopy',
      icon: CopyPlus,
      label: t('copy'),
      run: () => onDialog({ kind: 'copy', paths }),
    },
    {
      id: 'markedAcl',
      icon: Shield,
      label: t('acl'),
      ...refused('acl', paths),
      run: () => onDialog({ kind: 'acl', paths }),
    },
    {
      id: 'markedExport',
      icon: Download,
      label: t('export'),
      run: () => exportTo(paths, 'backup'),
    },
    {
      id: 'markedDelete',
      icon: Trash2,
      label: t('delete'),
      danger: true,
      ...(paths.some(isSystem)
        ? { disabled: true, hint: actions('systemDelete') }
        : refused('delete', paths)),
      run: () => onDialog(deletionOf(cluster.id, paths)),
    },
  ];
}
