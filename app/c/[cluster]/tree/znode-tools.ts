'use client';

import {
  DatabaseBackup,
  Eye,
  Gauge,
  GitCompareArrows,
  History,
  ListChecks,
  Lock,
  Search,
  Shield,
  Trash2,
  Zap,
} from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useRefusal } from '@/components/node/use-refusal';
import { refusedBy, type Action } from '@/components/ui/actions';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { isSystem } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import type { SubtreeDialog } from './subtree-dialog';

/** Returns the actions that show a znode on other pages. The first one opens its changes. */
export function useLinkActions(cluster: ClusterInfo, path: string, node: NodeResponse | undefined): Action[] {
  const t = useTranslations('node.actions');
  const router = useRouter();
  const { id } = cluster;
  const clients = refusedBy(useRefusal(cluster)('clients', 'below', path));
  const owner = node?.stat.ephemeralOwner ?? '0x0';
  const to = (href: string) => ({ run: () => router.push(href) });
  return [
    { id: 'changes', icon: History, label: t('changes'), ...to(pagePaths.changes(id, path)) },
    {
      id: 'watchers',
      icon: Eye,
      label: t('watchers'),
      ...clients,
      ...to(pagePaths.sessions(id, { view: 'watches', watched: path })),
    },
    { id: 'locks', icon: Lock, label: t('locks'), ...clients, ...to(pagePaths.locks(id, path)) },
    ...(owner === '0x0'
      ? []
      : [{ id: 'session', icon: Zap, label: t('session'), ...to(pagePaths.sessions(id, { id: owner })) }]),
  ];
}

/** Returns the less common actions on subtrees. Only setting an ACL works on several at once. */
export function useToolActions(
  cluster: ClusterInfo,
  paths: readonly string[],
  node: NodeResponse | undefined,
  onDialog: (dialog: SubtreeDialog) => void,
): Action[] {
  const t = useTranslations();
  const router = useRouter();
  const refusal = useRefusal(cluster);
  const may = usePermissions(cluster.id);
  const { id } = cluster;
  const [path = '/'] = paths;
  const aclAction = {
    id: 'acl',
    icon: Shield,
    run: () => onDialog({ kind: 'acl', paths, form: { mode: 'replace' } }),
    ...refusedBy(paths.map((one) => refusal('acl', 'below', one)).find((one) => one !== null) ?? null),
  };
  if (paths.length > 1) return [{ ...aclAction, label: t('node.actions.setAcl') }];
  const isInternal = path === '/' || isSystem(path);
  const to = (href: string) => ({ run: () => router.push(href) });
  return [
    { id: 'search', icon: Search, label: t('search.menu'), ...to(pagePaths.search(id, path)) },
    {
      id: 'compare',
      icon: GitCompareArrows,
      label: `${t('compare.menu')}…`,
      ...to(pagePaths.compare(id, { left: `tree:${id}:${path}` })),
    },
    { ...aclAction, label: `${t('jobs.menu.acl')}…`, ...(!node?.acl && { disabled: true }) },
    {
      id: 'cleanup',
      icon: Trash2,
      label: `${t('jobs.menu.cleanup')}…`,
      ...refusedBy(refusal('delete', 'below', path)),
      ...((isInternal || node?.stat.numChildren === 0) && { disabled: true }),
      run: () => onDialog({ kind: 'cleanup', path }),
    },
    {
      id: 'quota',
      icon: Gauge,
      label: `${t('quota.menu')}…`,
      disabled: isInternal,
      run: () => onDialog({ kind: 'quota', path }),
    },
    {
      id: 'check',
      icon: ListChecks,
      label: t('node.checks.add'),
      // A check changes no znode, so a read-only cluster can have one too.
      ...refusedBy(may.at('edit', path) ? null : t('node.actions.notGranted', { right: 'edit' })),
      ...to(pagePaths.checks(id, path)),
    },
    {
      id: 'backup',
      icon: DatabaseBackup,
      label: `${t('backups.menu')}…`,
      ...refusedBy(refusal('backups', 'below', path)),
      ...to(pagePaths.backups(id, path)),
    },
  ];
}
