import 'server-only';
import { isApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import type { Actor } from '../access/actor';
import type { Act } from '../access/decide';
import type { Asked } from './asked';
import { noteAct } from './note';
import { refusals } from './refusals';

/** What the audit says of requests. The wrapper of all routes calls these, so that a new route has its lines by itself. */

const codeOf = (error: unknown): string => (isApiError(error) ? error.code : 'INTERNAL');

/** Somebody who may not do this, or did not log in. */
export function noteRefusal({ act, cluster, paths }: Asked, error: unknown, actor: Actor): void {
  const isHidden =
    isApiError(error, 'UNKNOWN_CLUSTER') && consoleHost().settings.clusters.some(({ id }) => id === cluster);
  if (!isHidden && !isApiError(error, 'FORBIDDEN') && !isApiError(error, 'LOGIN_REQUIRED')) return;
  if (actor.name === null && actor.address === null) return;
  const { code, message } = error;
  // The others name znodes, which the line has as its own.
  const details = { code, ...(code === 'LOGIN_REQUIRED' && { message }) };
  refusals().add({ act, cluster, paths, result: 'refused', details }, actor);
}

/** `POST backups/[id]` without the ids, which say nothing to a reader. */
const routeOf = ({ method, url }: Request): string =>
  `${method} ${/\/api\/clusters\/[^/]+\/([a-z-]+)/.exec(new URL(url).pathname)?.[1] ?? ''}`;

/** A change has its line from the history, which knows more. What else is changed, such as settings, gets one here. */
export function noteEnd(asked: Asked, act: Act, request: Request, error: unknown): void {
  if (asked.isNoted || act === 'read' || act === 'prepare') return;
  if (isApiError(error, 'FORBIDDEN') || isApiError(error, 'BAD_REQUEST')) return;
  const { cluster, paths } = asked;
  const details = { request: routeOf(request), ...(error !== null && { code: codeOf(error) }) };
  const result = error === null ? 'done' : 'failed';
  noteAct({ act: act === 'arrange' ? 'settings' : asked.act, result, cluster, paths, details });
}

export function noteDownload({ cluster, paths }: Asked, { headers }: Response): void {
  const [, file] = /^attachment; filename="(.*)"$/.exec(headers.get('content-disposition') ?? '') ?? [];
  if (file !== undefined) noteAct({ act: 'download', cluster, paths, details: { file } });
}
