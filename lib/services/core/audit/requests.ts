import 'server-only';
import { isApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import type { Actor } from '../access/actor';
import type { ClusterAction } from '../access/decide';
import type { AuditContext } from './context';
import { recordAuditEvent } from './note';
import { deniedRequestLog } from './refusals';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/** Audits requests. The route wrapper calls these functions, so every new route is audited automatically. */

const codeOf = (error: unknown): string =>
  isApiError(error) ? error.code : isDiskFailure(error) ? 'NOT_KEPT' : 'INTERNAL';

export function noteRefusal({ act, cluster, paths }: AuditContext, error: unknown, actor: Actor): void {
  const isHidden =
    isApiError(error, 'UNKNOWN_CLUSTER') && consoleHost().settings.clusters.some(({ id }) => id === cluster);
  if (!isHidden && !isApiError(error, 'FORBIDDEN') && !isApiError(error, 'LOGIN_REQUIRED')) return;
  if (actor.name === null && actor.address === null) return;
  const { code, message } = error;
  // The other messages name znodes, which belong only in the line's path.
  const details = { code, ...(code === 'LOGIN_REQUIRED' && { message }) };
  deniedRequestLog().add({ act, cluster, paths, result: 'refused', details }, actor);
}

/** Returns a route such as `POST backups`, without ids, which mean nothing to a reader. */
const routeOf = ({ method, url }: Request): string =>
  `${method} ${/\/api\/clusters\/[^/]+\/([a-z-]+)/.exec(new URL(url).pathname)?.[1] ?? ''}`;

/** Returns the whole route, such as `POST backups/[id]`. In a cluster's URLs, every second segment is an id. */
function routePatternOf({ method, url }: Request): string {
  const segments = new URL(url).pathname.replace(/^.*?\/api\/clusters\/[^/]+\//, '').split('/');
  return `${method} ${segments.map((name, index) => (index % 2 === 1 ? '[id]' : name)).join('/')}`;
}

/** The history logs cluster changes in more detail. This logs all other changes, such as settings. */
export function noteEnd(context: AuditContext, act: ClusterAction, request: Request, error: unknown): void {
  if (context.isLogged || act === 'read' || act === 'prepare') return;
  if (isApiError(error, 'FORBIDDEN') || isApiError(error, 'BAD_REQUEST')) return;
  const { cluster, paths } = context;
  const details = {
    request: routeOf(request),
    route: routePatternOf(request),
    ...context.details,
    ...(error !== null && { code: codeOf(error) }),
  };
  const result = error === null ? 'done' : 'failed';
  recordAuditEvent({ act: act === 'arrange' ? 'settings' : context.act, result, cluster, paths, details });
}

const refusalCodes: readonly string[] = ['MANAGE_OFF', 'HOST_NOT_ALLOWED', 'SECRET_REQUIRED', 'BAD_REQUEST'];

/** Logs a request that changes the console's settings. It stores no message, because one could quote a secret. */
export function noteSettingsEnd(context: AuditContext, { method, url }: Request, error: unknown): void {
  if (context.isLogged || method === 'GET' || isApiError(error, 'FORBIDDEN')) return;
  const code = error === null ? null : codeOf(error);
  const result = code === null ? 'done' : refusalCodes.includes(code) ? 'refused' : 'failed';
  const request = `${method} ${new URL(url).pathname.replace(/^.*?\/api\//, '').slice(0, 200)}`;
  const details = { request, ...context.details, ...(code !== null && { code }) };
  recordAuditEvent({ act: context.act, result, cluster: context.cluster, details });
}

export function noteDownload({ cluster, paths }: AuditContext, { headers }: Response): void {
  const [, file] = /^attachment; filename="(.*)"$/.exec(headers.get('content-disposition') ?? '') ?? [];
  if (file !== undefined) recordAuditEvent({ act: 'download', cluster, paths, details: { file } });
}
