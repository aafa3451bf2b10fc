import {
  Braces,
  CalendarClock,
  Eye,
  KeyRound,
  LayoutList,
  LifeBuoy,
  Lock,
  Plus,
  RotateCw,
  Settings,
  Shield,
  ShieldCheck,
  Stamp,
  UserRound,
  Users,
  type LucideIcon,
} from 'lucide-react';
import { pagePaths } from '@/lib/queries/paths';
import type { PageTarget } from './page-states';
import { accountPages, pages, type Destination } from './pages';

/** Features that people look for by name, but that are a part of a page. */
const parts: readonly (Destination<
  | 'clients'
  | 'clientWatches'
  | 'fleet'
  | 'timeline'
  | 'restart'
  | 'recovery'
  | 'approvals'
  | 'addCluster'
  | 'password'
> & {
  readonly icon: LucideIcon;
})[] = [
  { name: 'clients', permission: 'clients', icon: Users, href: pagePaths.sessions },
  {
    name: 'clientWatches',
    permission: 'clients',
    icon: Eye,
    href: (cluster) => pagePaths.sessions(cluster, { view: 'watches' }),
  },
  {
    name: 'timeline',
    icon: CalendarClock,
    href: (cluster) => pagePaths.metrics(cluster, { view: 'timeline' }),
  },
  { name: 'restart', permission: 'members', icon: RotateCw, href: pagePaths.members },
  { name: 'recovery', icon: LifeBuoy, href: pagePaths.recovery },
  { name: 'approvals', icon: Stamp, href: pagePaths.jobs },
  { name: 'fleet', icon: LayoutList, href: pagePaths.fleet },
  { name: 'addCluster', permission: 'settings', icon: Plus, href: pagePaths.addCluster },
  { name: 'password', icon: Lock, href: pagePaths.password },
];

/** Only the palette shows these, so they are not part of the first load. */
const accountIcons = {
  clusters: Settings,
  access: Shield,
  users: UserRound,
  roles: Shield,
  rights: ShieldCheck,
  tokens: KeyRound,
  api: Braces,
};

/** Everything that the command palette can open. Each has a title and keywords in the catalogue `frame`. */
export const destinations = [
  ...pages,
  ...parts,
  ...accountPages.map((page) => ({ ...page, icon: accountIcons[page.name] })),
];

export type DestinationName = (typeof destinations)[number]['name'];

/** Returns the page or tab that a destination opens as it was left, or null if it has a fixed address. */
export function targetNamed(name: DestinationName): PageTarget | null {
  if (name === 'clients') return { page: 'sessions', isEntry: true };
  if (name === 'clientWatches') return { page: 'sessions', view: 'watches' };
  const page = pages.find((one) => one.name === name);
  return page === undefined ? null : { page: page.name };
}
