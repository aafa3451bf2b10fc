import {
  Boxes,
  DatabaseBackup,
  GitCompareArrows,
  Gauge,
  ChartLine,
  FolderTree,
  History,
  LayoutDashboard,
  ListChecks,
  Lock,
  Scale,
  ScrollText,
  SquareTerminal,
  TextSearch,
  Users,
  type LucideIcon,
} from 'lucide-react';
import type { Grant } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

export type PageName =
  | 'overview'
  | 'members'
  | 'systems'
  | 'tree'
  | 'sessions'
  | 'locks'
  | 'metrics'
  | 'commands'
  | 'changes'
  | 'compare'
  | 'checks'
  | 'backups'
  | 'search'
  | 'audit'
  | 'console';

export interface PageEntry {
  readonly name: PageName;
  readonly icon: LucideIcon;
  /** Follows `g` on the keyboard. */
  readonly key: string;
  /** Leads here too: that of a page that this one replaced. */
  readonly otherKey?: string;
  /** Part of this page, whose entry in the rail stands for both. */
  readonly within?: PageName;
  /** Whoever has it nowhere in the cluster finds nothing there, and is not shown the way. */
  readonly right?: Grant['can'][number];
  readonly href: (cluster: string) => string;
}

export type PageGroupName = 'cluster' | 'data' | 'clients' | 'tools';

/** The pages of a cluster as the rail shows them. */
export const pageGroups: readonly { readonly name: PageGroupName; readonly pages: readonly PageEntry[] }[] = [
  {
    name: 'cluster',
    pages: [
      { name: 'overview', icon: LayoutDashboard, key: 'o', href: pagePaths.overview },
      { name: 'members', right: 'members', icon: Scale, key: 'e', href: pagePaths.members },
      { name: 'metrics', icon: ChartLine, key: 'm', href: (cluster) => pagePaths.metrics(cluster) },
    ],
  },
  {
    name: 'data',
    pages: [
      { name: 'systems', icon: Boxes, key: 'y', href: (cluster) => pagePaths.systems(cluster) },
      { name: 'tree', icon: FolderTree, key: 't', href: (cluster) => pagePaths.tree(cluster) },
      {
        name: 'search',
        icon: TextSearch,
        key: 'f',
        within: 'tree',
        href: (cluster) => pagePaths.search(cluster),
      },
      {
        name: 'changes',
        icon: History,
        key: 'h',
        otherKey: 'l',
        href: (cluster) => pagePaths.changes(cluster),
      },
      { name: 'compare', icon: GitCompareArrows, key: 'p', href: (cluster) => pagePaths.compare(cluster) },
      { name: 'checks', icon: ListChecks, key: 'x', href: pagePaths.checks },
      {
        name: 'backups',
        right: 'backups',
        icon: DatabaseBackup,
        key: 'b',
        href: (cluster) => pagePaths.backups(cluster),
      },
    ],
  },
  {
    name: 'clients',
    pages: [
      {
        name: 'sessions',
        right: 'clients',
        icon: Users,
        key: 's',
        href: (cluster) => pagePaths.sessions(cluster),
      },
      { name: 'locks', right: 'clients', icon: Lock, key: 'k', href: (cluster) => pagePaths.locks(cluster) },
    ],
  },
  {
    name: 'tools',
    pages: [
      { name: 'commands', icon: SquareTerminal, key: 'c', href: (cluster) => pagePaths.commands(cluster) },
      { name: 'audit', icon: ScrollText, key: 'a', right: 'audit', href: pagePaths.audit },
      { name: 'console', icon: Gauge, key: 'd', href: pagePaths.console },
    ],
  },
];

export const pages: readonly PageEntry[] = pageGroups.flatMap((group) => group.pages);
