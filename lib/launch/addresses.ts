import type { ServerResponse } from 'node:http';
import { pageTextsPath } from '@/lib/config/host';
import { withoutPrefix } from './forwarded';
import { refuse } from './refuse';

/** Answers malformed URLs and OAuth's paths. Next would redirect them without the base path, or send HTML to a program. */

export const isApiUrl = (url: string): boolean => /^\/api(\/|\?|$)/.test(url);

/** Where MCP clients look for OAuth after a 401. They show the message of the response to their user. */
const oauthPaths = /^\/(?:\.well-known(?:\/|$)|(?:register|authorize|token)$)/;

/** Has no dot segments, and no doubled or trailing slashes. So it never names another host, as `//host` would. */
function canonicalPath(pathname: string): string {
  const segments: string[] = [];
  for (const segment of pathname.split(/[/\\]/)) {
    const dots = segment.replace(/%2e/gi, '.');
    if (dots === '..') segments.pop();
    else if (dots !== '' && dots !== '.') segments.push(segment);
  }
  return `/${segments.join('/')}`;
}

function isDecodable(pathname: string): boolean {
  try {
    decodeURIComponent(pathname);
    return true;
  } catch {
    return false;
  }
}

/** Next allows no route below `/_next`, so the texts' route is `/page-texts`. */
function routeOf(pathname: string): string {
  const name = pathname.startsWith(pageTextsPath) ? pathname.slice(pageTextsPath.length) : '';
  return /^[\w.-]+\.json$/.test(name) ? `/page-texts/${name}` : pathname;
}

/** Returns the URL for Next, or null if the request has been answered. */
export function resolveAddress(
  response: ServerResponse,
  { url, prefix }: { readonly url: string; readonly prefix: string },
): string | null {
  const [given = ''] = url.split(/[?#]/, 1);
  const query = /^[^?#]*(\?[^#]*)/.exec(url)?.[1] ?? '';
  const pathname = canonicalPath(given);
  const shown = pathname.slice(0, 200);
  if (oauthPaths.test(pathname)) {
    const message = `${shown} does not exist. This console has no OAuth server. Send a token from "zoodeck token add": Authorization: Bearer …`;
    refuse(response, 'BAD_REQUEST', message, 404);
  } else if (given === '/api/mcp/') {
    // Many MCP clients do not follow redirects. Other paths are redirected, so that a proxy's rules for them hold.
    return pathname + query;
  } else if (pathname !== given) {
    response.writeHead(308, { location: prefix + withoutPrefix(pathname, prefix) + query }).end();
  } else if (!isDecodable(pathname)) {
    refuse(response, 'BAD_REQUEST', `The path ${shown} has an invalid percent-escape.`);
  } else return routeOf(pathname) + query;
  return null;
}
