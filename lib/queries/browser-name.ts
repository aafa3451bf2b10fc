import { basePath } from './paths';

const cookie = 'zoodeck_browser';

/**
 * Gives all tabs of this browser one name until it is closed. By it the console knows how many connections they keep open
 * (`lib/services/tree/live/held-streams.ts`).
 */
export function nameBrowser(): void {
  if (new RegExp(`(?:^|; )${cookie}=`).test(document.cookie)) return;
  const name = [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('-');
  document.cookie = `${cookie}=${name}; path=${basePath || '/'}; samesite=lax`;
}
