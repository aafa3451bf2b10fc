import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import path from 'node:path';
import { withoutPrefix } from './forwarded';
import { refuse } from './refuse';

/** Answers the addresses that are no page and no route. Next would redirect them, or send HTML to a program. */

export const isApiUrl = (url: string): boolean => /^\/api(\/|\?|$)/.test(url);

/** Where MCP clients look for OAuth after a 401. They show the message of the response to their user. */
const oauthPaths = /^\/(?:\.well-known(?:\/|$)|(?:register|authorize|token)$)/;

export interface BuiltRoute {
  /** As in `app`, such as `/api/clusters/[cluster]`. */
  readonly name: string;
  readonly pattern: RegExp;
  readonly file: string;
}

/** Returns the build's routes and pages. `root` contains `.next`. */
export function builtRoutesIn(root: string): BuiltRoute[] {
  const folder = path.join(root, '.next', 'server');
  const manifest = readFileSync(path.join(folder, 'app-paths-manifest.json'), 'utf8');
  return Object.entries(JSON.parse(manifest) as Record<string, string>).map(([entry, file]) => {
    const name = entry.replace(/\/\(\w+\)|\/(route|page)$/g, '') || '/';
    const source = name.replace(/\[\.{3}\w+\]|\[\w+\]|\./g, (part) =>
      part === '.' ? '\\.' : part.startsWith('[.') ? '.+' : '[^/]+',
    );
    return { name, pattern: new RegExp(`^${source}$`), file: path.join(folder, file) };
  });
}

/** Matches the paths of the build's API routes. */
export function apiRoutesIn(root: string): RegExp {
  const routes = builtRoutesIn(root).filter(({ name }) => isApiUrl(name));
  return new RegExp(routes.map(({ pattern }) => pattern.source).join('|'));
}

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

/** Returns the URL for Next, or null if the request has been answered. Null for `apiRoutes` lets Next decide. */
export function resolveAddress(
  response: ServerResponse,
  { url, prefix }: { readonly url: string; readonly prefix: string },
  apiRoutes: RegExp | null,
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
  } else if (isApiUrl(pathname) && apiRoutes?.test(pathname) === false) {
    refuse(
      response,
      'BAD_REQUEST',
      `The API has no route ${shown}. /api/openapi.json lists all routes.`,
      404,
    );
  } else return pathname + query;
  return null;
}
