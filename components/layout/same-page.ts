import type { ClusterView } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { startAddress, targetOf, type PageTarget } from './page-states';
import { pageAt, pages } from './pages';

/** The parameters that mean the same in every cluster. Others name its members, sessions, jobs or history. */
const portableParams: ReadonlySet<string> = new Set(['path', 'view', 'range', 'search', 'in', 'text']);

/**
 * Returns the address of the current page in another cluster, or null if the address names no cluster. The page is as
 * it was left there. If nothing is remembered of it, it shows the same znode or range as here.
 */
export function samePageIn(
  target: Pick<ClusterView, 'id' | 'grants'>,
  current: string,
  { path, search }: { readonly path: string; readonly search: string },
  findAddress: (cluster: string, target: PageTarget) => string,
): string | null {
  if (!path.startsWith('/c/')) return null;
  const name = pageAt(current, path)?.name;
  const page = pages.find((one) => one.name === name);
  const permission = page?.permission;
  const isAllowed =
    permission === undefined || (target.grants?.some(({ can }) => can.includes(permission)) ?? true);
  if (page === undefined || !isAllowed) return pagePaths.overview(target.id);
  const tab = targetOf({ page: page.name, query: search });
  const remembered = findAddress(target.id, tab);
  if (remembered !== startAddress(target.id, tab) || page.href(current) !== path) return remembered;
  const query = new URLSearchParams(
    [...new URLSearchParams(search)].filter(([key]) => portableParams.has(key)),
  );
  return page.href(target.id) + (query.toString() === '' ? '' : `?${query}`);
}
