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
  /** The shortcut letter, pressed after `g`. */
  readonly key: string;
  /** A second shortcut letter, inherited from a page that this one replaced. */
  readonly otherKey?: string;
  /** The parent page, whose entry in the rail also covers this one. */
  readonly within?: PageName;
  /** The page is hidden from users who do not have this permission anywhere in the cluster. */
  readonly right?: Grant['can'][number];
  readonly href: (cluster: string) => string;
}

export type PageGroupName = 'cluster' | 'data' | 'clients' | 'tools';

/** A cluster's pages, grouped as in the rail. */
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
      { name: 'checks', icon: ListChecks, key: 'x', href: (cluster) => pagePaths.checks(cluster) },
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
