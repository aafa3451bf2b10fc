import { reasonText } from '@/lib/base/reason';
import { weakTlsMessage } from '@/lib/base/weak-tls';
import { ApiError } from '@/lib/api/errors';
import { minuteMs } from '@/lib/base/duration';
import type { BackupDestination, StorageServer } from '@/lib/config/backup-destinations';
import { clock } from '@/lib/config/clock';
import { elementText } from './xml';

/** Explains and classifies failed requests to a bucket. A server's own text is never quoted, because it can repeat keys and tokens. */

/** S3 rejects signatures from a clock that differs by more. */
const skewMaxMs = 15 * minuteMs;

export const storageError = (
  { name }: Pick<BackupDestination, 'name'>,
  reason: string,
  details: { readonly isCold?: true } = {},
): ApiError =>
  new ApiError('STORAGE_FAILED', `Destination ${name}: ${reason}.`, { destination: name, ...details });

/** A failure that a repeated request may not have. `failure` is reported if no attempt succeeds. */
export class TransientError extends Error {
  constructor(
    readonly failure: ApiError,
    readonly isTimeout = false,
  ) {
    super(failure.message);
  }
}

const transientCodes = [
  'RequestTimeout',
  'RequestTimeoutException',
  'IncompleteBody',
  'BadDigest',
  'ClientDisconnected',
  'SlowDown',
  'Throttling',
  'ThrottlingException',
  'KMS.ThrottlingException',
  'RequestLimitExceeded',
  'InternalError',
  'ServiceUnavailable',
  'OperationAborted',
  'ConditionalRequestConflict',
  // Each attempt uses the newest token.
  'ExpiredToken',
  'TokenRefreshRequired',
  'ExpiredTokenException',
  // STS could not get the keys of the token's issuer.
  'IDPCommunicationError',
  'InvalidIdentityToken',
];
/** Not implemented, HTTP version not supported, and no space left. */
const permanentStatuses = [501, 505, 507];

export interface S3ErrorResponse {
  readonly status: number;
  readonly headers: { get(name: string): string | null };
  readonly body: Buffer;
  readonly code: string | null;
}

export function isTransient({ status, code }: S3ErrorResponse): boolean {
  if (status >= 500) return !permanentStatuses.includes(status);
  if (status < 300) return code !== 'AccessDenied';
  return status === 408 || status === 429 || transientCodes.includes(code ?? '');
}

export const detailOf = ({ status, code }: S3ErrorResponse): string =>
  `HTTP ${status}${code === null ? '' : `, ${code}`}`;

export const notLikeS3 = 'the server does not respond like S3; check endpoint and pathStyle';

function reasonOf(
  { bucket, region, credentials }: BackupDestination,
  method: string,
  refusal: S3ErrorResponse,
): string {
  const { status, headers, body, code } = refusal;
  const skewMs = Math.abs(Date.parse(headers.get('date') ?? '') - clock.now());
  if (code === 'RequestTimeTooSkewed' || (status === 403 && skewMs > skewMaxMs))
    return 'the clocks of the console and the server differ too much; synchronize them';
  const actual = headers.get('x-amz-bucket-region') ?? elementText(body.toString(), 'Region');
  if (actual !== region && /^[\w-]{1,60}$/.test(actual))
    return `the bucket ${bucket} is in the region ${actual}, not ${region}; correct region and endpoint`;
  const role = credentials.kind === 'webIdentity' ? `the role ${credentials.roleArn}` : null;
  if (
    role !== null &&
    /^(InvalidAccessKeyId|SignatureDoesNotMatch|ExpiredToken|InvalidToken)$/.test(code ?? '')
  )
    return `the server rejected the credentials of ${role}; check endpoint, region and stsEndpoint`;
  if (code === 'InvalidAccessKeyId') return 'the server does not know the access key; check accessKeyId';
  if (code === 'SignatureDoesNotMatch')
    return 'the server rejected the signature; check secretAccessKey and region';
  if (code === 'ExpiredToken' || code === 'InvalidToken')
    return 'the session token has expired or is not valid; renew sessionToken';
  if (code === 'NoSuchBucket') return `the bucket ${bucket} does not exist; check its name, or create it`;
  if (code === 'InvalidObjectState') return 'the backup is in an archive storage class; retrieve it first';
  if (code === 'BadDigest') return 'the file was damaged on its way to the server';
  if (status === 401 || status === 403) {
    const action = method === 'GET' ? 'list or read' : method === 'DELETE' ? 'delete from' : 'write to';
    const advice = role === null ? 'the key and its policy' : 'its policy';
    return `${role ?? 'the key'} may not ${action} the bucket ${bucket}; check ${advice}`;
  }
  if (status >= 300 && status < 400) return 'the server redirects elsewhere; check endpoint and region';
  return code === null && status < 500 && !isTransient(refusal) ? notLikeS3 : 'the server reported an error';
}

export function refusalError(
  destination: BackupDestination,
  method: string,
  refusal: S3ErrorResponse,
): ApiError {
  if (refusal.code === 'NoSuchKey')
    return new ApiError('UNKNOWN_BACKUP', `The bucket ${destination.bucket} no longer has this backup.`);
  const reason = `${reasonOf(destination, method, refusal)} (${detailOf(refusal)})`;
  return storageError(destination, reason, refusal.code === 'InvalidObjectState' ? { isCold: true } : {});
}

function networkCodeOf(error: unknown): string {
  const { code, cause } = (error ?? {}) as { code?: unknown; cause?: unknown };
  if (typeof code === 'string') return code;
  return cause === undefined ? 'unknown error' : networkCodeOf(cause);
}

export function timeoutError(
  destination: BackupDestination,
  server: StorageServer,
  timeoutMs: number,
): Error {
  const reason = `${new URL(server.url).host} did not respond within ${timeoutMs / 1_000} s`;
  return new TransientError(storageError(destination, reason), true);
}

export function networkError(destination: BackupDestination, server: StorageServer, error: unknown): Error {
  const code = networkCodeOf(error);
  const { host } = new URL(server.url);
  const fail = (reason: string) => storageError(destination, `${reason} (${code})`);
  const weakness = weakTlsMessage(reasonText(error));
  if (weakness !== null) return storageError(destination, `${host} was rejected: ${weakness}`);
  if (/CERT|UNABLE_TO_VERIFY/.test(code))
    return fail(`the TLS certificate of ${host} was rejected; check endpoint and ca`);
  // A damaged record and an internal error of the peer do not depend on settings.
  if (/SSL|TLS/.test(code) && !/BAD_RECORD_MAC|INTERNAL_ERROR|UNEXPECTED_EOF/.test(code))
    return fail(`the TLS handshake with ${host} failed`);
  const isLost = /ECONNRESET|EPIPE|UND_ERR_SOCKET|LENGTH_MISMATCH|HPE_|SSL/.test(code);
  const failure = fail(isLost ? `the connection to ${host} was lost` : `${host} is unreachable`);
  return new TransientError(failure, /TIMEOUT|TIMEDOUT/.test(code));
}
