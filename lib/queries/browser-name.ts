import { basePath } from './paths';

const cookie = 'zoodeck_browser';

/**
 * Sets a session cookie that identifies all tabs of this browser. The console uses it to count their open connections
 * (`lib/services/tree/live/held-streams.ts`).
 */
export function ensureBrowserId(): void {
  if (new RegExp(`(?:^|; )${cookie}=`).test(document.cookie)) return;
  const name = [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('-');
  document.cookie = `${cookie}=${name}; path=${basePath || '/'}; samesite=lax`;
}
