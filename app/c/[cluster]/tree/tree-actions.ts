'use client';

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
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useRefusal } from '@/components/node/use-refusal';
import type { Action } from '@/components/ui/actions';
import { useToast } from '@/components/ui/toast';
import type { ClusterView } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { isSystem } from '@/lib/protocol/path';
import { useStartExport, type ExportParams } from '@/lib/queries/exports';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { deletionOf, type SubtreeDialog } from './subtree-dialog';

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
        run: () =>
          onDialog({ kind: 'copy', from: { cluster: cluster.id, paths: [path] }, isMove: false, at: null }),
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
      run: () => onDialog({ kind: 'copy', from: { cluster: cluster.id, paths }, isMove: false, at: null }),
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
