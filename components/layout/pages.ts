import {
  Bell,
  Boxes,
  ChartLine,
  ChartPie,
  DatabaseBackup,
  Eye,
  FolderTree,
  Gauge,
  GitCompareArrows,
  History,
  LayoutDashboard,
  ListChecks,
  ListTodo,
  Lock,
  ScrollText,
  Server,
  SquareTerminal,
  TextSearch,
  Users,
  type LucideIcon,
} from 'lucide-react';
import type { Grant } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

export type PageName =
  | 'overview'
  | 'tree'
  | 'search'
  | 'usage'
  | 'changes'
  | 'watches'
  | 'compare'
  | 'metrics'
  | 'alerts'
  | 'checks'
  | 'systems'
  | 'members'
  | 'sessions'
  | 'locks'
  | 'jobs'
  | 'backups'
  | 'commands'
  | 'console'
  | 'audit';

export interface Destination<Name extends string> {
  readonly name: Name;
  /** It is hidden from users who do not have this permission anywhere in the cluster. */
  readonly permission?: Grant['can'][number];
  /** It exists only on a console with a login (true), or only on one without (false). */
  readonly login?: boolean;
  /** The rail's entry that the page is a part of, if it has none of its own. */
  readonly within?: PageName;
  readonly href: (cluster: string) => string;
}

export interface PageEntry extends Destination<PageName> {
  readonly icon: LucideIcon;
  /** The shortcut letter, pressed after `g`. */
  readonly key: string;
}

export type PageGroupName = 'data' | 'monitor' | 'cluster' | 'operate';

/** A cluster's pages, grouped as in the rail. The first group has no heading. */
export const pageGroups: readonly {
  readonly name: PageGroupName | null;
  readonly pages: readonly PageEntry[];
}[] = [
  { name: null, pages: [{ name: 'overview', icon: LayoutDashboard, key: 'o', href: pagePaths.overview }] },
  {
    name: 'data',
    pages: [
      { name: 'tree', icon: FolderTree, key: 't', href: pagePaths.tree },
      { name: 'watches', icon: Eye, key: 'l', href: pagePaths.watches },
      { name: 'changes', icon: History, key: 'h', href: pagePaths.changes },
      { name: 'usage', icon: ChartPie, key: 'u', href: pagePaths.usage },
      { name: 'compare', icon: GitCompareArrows, key: 'p', href: pagePaths.compare },
    ],
  },
  {
    name: 'monitor',
    pages: [
      { name: 'metrics', icon: ChartLine, key: 'm', href: pagePaths.metrics },
      { name: 'alerts', icon: Bell, key: 'r', href: pagePaths.alerts },
      { name: 'systems', icon: Boxes, key: 'y', href: pagePaths.systems },
    ],
  },
  {
    name: 'cluster',
    pages: [
      { name: 'members', icon: Server, key: 'e', href: pagePaths.members },
      { name: 'sessions', permission: 'clients', icon: Users, key: 's', href: pagePaths.sessions },
    ],
  },
  {
    name: 'operate',
    pages: [
      { name: 'backups', permission: 'backups', icon: DatabaseBackup, key: 'b', href: pagePaths.backups },
      { name: 'commands', icon: SquareTerminal, key: 'c', href: pagePaths.commands },
    ],
  },
];

/** Parts of the rail's pages that have an address and a shortcut of their own. */
const innerPages: readonly PageEntry[] = [
  { name: 'search', within: 'tree', icon: TextSearch, key: 'f', href: pagePaths.search },
  { name: 'jobs', within: 'changes', icon: ListTodo, key: 'j', href: pagePaths.jobs },
  { name: 'checks', within: 'alerts', icon: ListChecks, key: 'x', href: pagePaths.checks },
  { name: 'locks', within: 'sessions', permission: 'clients', icon: Lock, key: 'k', href: pagePaths.locks },
];

const consolePages: readonly PageEntry[] = [
  { name: 'console', icon: Gauge, key: 'd', href: pagePaths.console },
  { name: 'audit', permission: 'audit', icon: ScrollText, key: 'a', href: pagePaths.audit },
];

/** The pages whose addresses name a cluster. */
export const pages: readonly PageEntry[] = [
  ...pageGroups.flatMap((group) => group.pages),
  ...innerPages,
  ...consolePages,
];

const administration: readonly Destination<'clusters' | 'access' | 'users' | 'roles'>[] = [
  { name: 'clusters', permission: 'settings', href: pagePaths.clusterSettings },
  { name: 'access', login: false, href: pagePaths.access },
  { name: 'users', permission: 'settings', login: true, href: pagePaths.users },
  { name: 'roles', permission: 'settings', login: true, href: pagePaths.roles },
];

const personal: readonly Destination<'rights' | 'tokens' | 'api'>[] = [
  { name: 'rights', login: true, href: () => pagePaths.rights() },
  { name: 'tokens', login: true, href: pagePaths.tokens },
  { name: 'api', href: pagePaths.api },
];

/** The tabs of Settings whose addresses name no cluster. */
export const accountPages = [...administration, ...personal];

/** The tabs of Settings. */
export const settingsPages = [...accountPages, ...consolePages];
export type SettingsTab = (typeof settingsPages)[number];

/** Returns the page that a URL path belongs to. A member's page belongs to Members. */
export function pageAt(cluster: string, path: string): SettingsTab | undefined {
  if (path === pagePaths.addCluster() || path === pagePaths.storage()) return administration[0];
  const all = [...pages, ...accountPages];
  return (
    all.find(({ href }) => href(cluster) === path) ??
    all.find(({ href }) => path.startsWith(`${href(cluster)}/`))
  );
}
