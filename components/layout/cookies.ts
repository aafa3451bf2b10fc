import { basePath } from '@/lib/queries/paths';

/** Display preferences are stored in cookies, so that the server renders the page with them and nothing flickers. */

const yearSeconds = 365 * 24 * 3600;

export const railCookie = 'zoodeck_rail';

/** The cluster that was open last. Pages without a cluster show it in their frame. */
export const clusterCookie = 'zoodeck_cluster';

export function setCookie(name: string, value: string): void {
  document.cookie = `${name}=${encodeURIComponent(value)}; path=${basePath || '/'}; max-age=${yearSeconds}; samesite=lax`;
}
