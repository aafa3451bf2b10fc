import 'server-only';
import { ApiError, isApiError, type ApiErrorCode } from '@/lib/api/errors';
import { isConnectionFault, type ConnectionFault } from '@/lib/client/faults';
import { isKeeperError, type ErrorName, type KeeperError } from '@/lib/protocol/errors';
import { isTooLongList } from './long-lists';
import type { ClusterSession } from './sessions';
import { asDiskRefusal } from '../disk/refusal';
import { faultCodeOf } from '../four-letter/fault-codes';

/** Maps ZooKeeper error codes to API errors. Any other code indicates a bug. */
const mappings: Partial<Record<ErrorName, readonly [ApiErrorCode, (path: string) => string]>> = {
  NONODE: ['NO_NODE', (path) => `There is no node ${path}.`],
  NOAUTH: ['NO_AUTH', (path) => `The console's identity has no permission for this on ${path}.`],
  BADVERSION: ['VERSION_CONFLICT', (path) => `${path} was changed since it was read.`],
  NODEEXISTS: ['NODE_EXISTS', (path) => `There is already a node ${path}.`],
  NOTEMPTY: ['NOT_EMPTY', (path) => `${path} has children.`],
  NOCHILDRENFOREPHEMERALS: [
    'NO_CHILDREN_FOR_EPHEMERALS',
    (path) => `The parent of ${path} is ephemeral, and ephemerals have no children.`,
  ],
  INVALIDACL: ['INVALID_ACL', (path) => `The member does not accept this ACL for ${path}.`],
  QUOTAEXCEEDED: ['QUOTA_EXCEEDED', (path) => `A quota above ${path} does not allow this.`],
  BADARGUMENTS: ['BAD_PATH', (path) => `The member does not allow the path ${path} for this operation.`],
  UNIMPLEMENTED: ['UNSUPPORTED', () => 'The member does not know this operation, or it is disabled there.'],
  NOTREADONLY: ['DISCONNECTED', () => 'The member has no quorum and accepts no writes; nothing was changed.'],
  SESSIONEXPIRED: ['DISCONNECTED', () => 'The session had expired; nothing was changed.'],
  SESSIONMOVED: ['DISCONNECTED', () => 'The session moved to another member; nothing was changed.'],
  THROTTLEDOP: ['TOO_MANY', () => 'The member is throttling requests and refused this one.'],
  MARSHALLINGERROR: ['BAD_REQUEST', () => 'The member could not read the request.'],
};

function fromKeeperError(error: KeeperError, path: string): ApiError | null {
  const known = mappings[error.code];
  if (known === undefined) return null;
  const about = error.context.path ?? path;
  return new ApiError(known[0], known[1](about), { path: about, keeperCode: error.code }, { cause: error });
}

const errorCodes: Record<ConnectionFault['kind'], ApiErrorCode> = {
  disconnected: 'DISCONNECTED',
  sessionEnded: 'DISCONNECTED',
  closed: 'DISCONNECTED',
  authFailed: 'DISCONNECTED',
  lost: 'DISCONNECTED',
  timeout: 'TIMEOUT',
  outcomeUnknown: 'OUTCOME_UNKNOWN',
  tooLarge: 'TOO_LARGE',
  busy: 'TOO_MANY',
};

function fromConnectionError(fault: ConnectionFault, session: ClusterSession, path: string): ApiError {
  if (isTooLongList(fault)) {
    const { path: parent, numChildren, limit } = fault;
    const details = { path: parent, numChildren, limit };
    return new ApiError('TOO_LARGE', `${fault.message}.`, details, { cause: fault });
  }
  const { state, nextAttemptAt } = session.view();
  const what = {
    disconnected: 'There is no connection to the cluster; nothing was sent',
    sessionEnded: 'The session ended before this could be sent; nothing was changed',
    closed: 'The session was just closed; nothing was sent',
    authFailed: "The members refuse the console's credentials; nothing was changed",
    lost: 'The connection ended before the answer came',
    timeout: 'The member did not answer in time',
    outcomeUnknown: 'The change was sent and its answer was lost; it may or may not have happened',
    tooLarge: 'This is too large to send or to show',
    busy: 'The console has too many pending requests on this cluster; nothing was sent',
  }[fault.kind];
  const faultCode = faultCodeOf(fault.message);
  const details = { path, state, nextAttemptAt, size: fault.size, limit: fault.limit, faultCode };
  return new ApiError(errorCodes[fault.kind], `${what}: ${fault.message}.`, details, { cause: fault });
}

/** Converts a failure to an `ApiError`. An unexpected error is returned unchanged and becomes INTERNAL. */
export function asApiError(error: unknown, session: ClusterSession, path: string): unknown {
  if (isApiError(error)) return error;
  if (isConnectionFault(error)) return fromConnectionError(error, session, path);
  if (isKeeperError(error)) return fromKeeperError(error, path) ?? error;
  return asDiskRefusal(error);
}

export async function withApiErrors<T>(
  session: ClusterSession,
  path: string,
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw asApiError(error, session, path);
  }
}
