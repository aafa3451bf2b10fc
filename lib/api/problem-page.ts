import { problemKinds, type PageQuery } from './problem-kinds';
import type { Problem } from './problems';

/** The addresses of the pages that problems and alerts link to. Services cannot import those in lib/queries. */

function address(cluster: string, page: string, query: PageQuery = {}): string {
  const given = Object.entries(query).filter((pair): pair is [string, string] => typeof pair[1] === 'string');
  const pairs = given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  const search = pairs.length === 0 ? '' : `?${pairs.join('&')}`;
  return `/c/${encodeURIComponent(cluster)}/${page}${search}`;
}

export const alertsPage = (cluster: string): string => address(cluster, 'alerts');

export const targetsPage = (cluster: string): string => address(cluster, 'alerts', { tab: 'targets' });

/** Its recipients may have no such watch, so this is the Changes page. */
export const watchPage = (cluster: string, path: string): string => address(cluster, 'changes', { path });

/** Returns the page with the evidence for a problem. */
export function problemPage(cluster: string, { kind, member, origin, words, target }: Problem): string {
  const { page, query } = problemKinds[kind];
  const path = origin?.place?.path;
  const link = (to: string, usual?: PageQuery): string =>
    address(cluster, to, query?.({ path, words }) ?? usual);
  switch (page) {
    case 'members':
      return link(member === null ? page : `${page}/${encodeURIComponent(member)}`);
    case 'metrics':
      return link(page, { members: member });
    case 'hosts':
    case 'watches':
      return link('sessions', { view: page });
    case 'locks':
    case 'tree':
    case 'usage':
      return link(page, { path });
    case 'systems':
      return link(page, { system: kind, root: path, target: target === path ? null : target });
    case 'settings':
      return '/settings/clusters';
    case 'storage':
      return '/settings/storage';
    case 'targets':
      return targetsPage(cluster);
    case 'console':
    case 'sessions':
    case 'compare':
    case 'checks':
    case 'backups':
    case 'changes':
      return link(page);
  }
}

export const jobPage = (cluster: string, id: string): string => address(cluster, 'jobs', { opened: id });
