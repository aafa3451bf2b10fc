import { apiUrl } from '@/lib/queries/api';
import { nodeAddress } from '@/lib/queries/node-address';
import { pagePaths } from '@/lib/queries/paths';

/** Returns the URLs for which a page waits before it shows anything. `page` has no base path. */
export function firstRequestsOf(page: string): string[] {
  const { pathname, searchParams } = new URL(page, 'http://console');
  if (pathname === '/') return [apiUrl('GET clusters', {})];
  const segment = /^\/c\/([^/]+)\//.exec(pathname)?.[1];
  if (segment === undefined) return [];
  const cluster = decodeURIComponent(segment);
  const urls = [apiUrl('GET clusters', { query: { id: cluster } })];
  if (pathname === pagePaths.overview(cluster))
    urls.push(apiUrl('GET clusters/[cluster]/overview', { cluster }));
  const path = searchParams.get('path');
  if (pathname === pagePaths.tree(cluster) && path !== null && !searchParams.has('at'))
    urls.push(apiUrl('GET clusters/[cluster]/node', nodeAddress(cluster, path)));
  return urls;
}
