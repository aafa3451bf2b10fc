import { CalendarClock, RotateCw, Stamp } from 'lucide-react';
import { pagePaths } from '@/lib/queries/paths';
import { accountPages, pages, type Destination } from './pages';

/** Features that people look for by name, but that are a part of a page. */
const parts: readonly Destination<'timeline' | 'restart' | 'approvals'>[] = [
  {
    name: 'timeline',
    icon: CalendarClock,
    href: (cluster) => pagePaths.metrics(cluster, { view: 'timeline' }),
  },
  { name: 'restart', right: 'members', icon: RotateCw, href: pagePaths.members },
  { name: 'approvals', icon: Stamp, href: pagePaths.jobs },
];

/** Everything that the command palette can open. Each has a title and keywords in the catalogue `frame`. */
export const destinations = [...pages, ...parts, ...accountPages];

export type DestinationName = (typeof destinations)[number]['name'];
