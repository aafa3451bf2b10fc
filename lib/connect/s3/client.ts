import { setTimeout as delay } from 'node:timers/promises';
import { AwsV4Signer } from 'aws4fetch';
import type { AccessKeys, BackupDestination } from '@/lib/config/backup-destinations';
import { discardKeys, keysOf } from './credentials';
import { isTransient, notLikeS3, refusalError, storageError, TransientError } from './errors';
import { exchange, type ByteRange, type HttpRequest, type Reply } from './http';

// aws4fetch signs requests in 7 kB. Amazon's SDK adds 480 kB to each of four bundles.

/** Sends signed requests to a bucket. They survive transient errors, and fail with an ApiError that has no secrets. */

const briefDelaysMs = [200, 1_000];
/** Long enough for a server's restart, and for a reload that brings a new session token. */
const longDelaysMs = [...briefDelaysMs, 3_000, 7_000];
const timeoutsMax = 3;

export interface BucketAccess {
  /** Called for each attempt, because keys may rotate during a long transfer. */
  readonly destination: () => BackupDestination;
  readonly signal?: AbortSignal;
  /** Retries for longer, because a failure would lose a transfer and no page waits. */
  readonly retriesLonger?: boolean;
  /** Lowers the destination's timeout. */
  readonly timeoutMaxMs?: number;
}

export interface S3Request {
  readonly method: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Empty for the bucket itself. */
  readonly key: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer | string;
  readonly range?: ByteRange;
  /** Error codes that are returned to the caller instead of thrown. */
  readonly tolerated?: readonly string[];
  /** Recognizes a whole reply. A proxy can cut one without an error, or send its own page. */
  readonly isComplete?: (reply: Reply) => boolean;
}

export const endsDocument = (root: string) => (reply: Reply) => reply.body.includes(`</${root}>`);

/** The strict form of RFC 3986, which signatures use. */
const encode = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);

async function signed(
  destination: BackupDestination,
  keys: AccessKeys,
  { method, key, query = {}, headers, body, range }: S3Request,
): Promise<Omit<HttpRequest, 'timeoutMs'>> {
  const search = Object.entries(query).map(([name, value]) => `${name}=${encode(value)}`);
  const path = key.split('/').map(encode).join('/');
  const url = `${destination.url}/${path}${search.length === 0 ? '' : `?${search.join('&')}`}`;
  const signature = await new AwsV4Signer({
    method,
    url,
    headers,
    service: 's3',
    region: destination.region,
    accessKeyId: keys.accessKeyId.reveal(),
    secretAccessKey: keys.secretAccessKey.reveal(),
    sessionToken: keys.sessionToken?.reveal(),
  }).sign();
  // With a range, `fetch` itself asks for the unchanged bytes.
  const unsigned: Record<string, string> =
    range === undefined
      ? { 'accept-encoding': 'identity' }
      : { range: `bytes=${range.from}-${range.from + range.bytes - 1}` };
  return { url, method, body, range, headers: { ...Object.fromEntries(signature.headers), ...unsigned } };
}

/** Servers report expired keys with various codes, and some only with AccessDenied. */
const rejectsKeys = ({ status, code }: Reply): boolean =>
  status === 401 || status === 403 || /Token/.test(code ?? '');

async function attempt(
  access: BucketAccess,
  request: S3Request,
  mayReplaceKeys: () => boolean,
): Promise<Reply> {
  const { signal, timeoutMaxMs = Infinity } = access;
  const destination = access.destination();
  const keys = await keysOf(destination, signal);
  const timeoutMs = Math.min(destination.timeoutMs, timeoutMaxMs);
  const reply = await exchange(destination, destination, {
    ...(await signed(destination, keys, request)),
    timeoutMs,
    signal,
  });
  if (reply.status < 300 && reply.code === null) {
    if (request.isComplete?.(reply) ?? true) return reply;
    throw new TransientError(storageError(destination, notLikeS3));
  }
  if (request.tolerated?.includes(reply.code ?? '')) return reply;
  const failure = refusalError(destination, request.method, reply);
  const hasOtherKeys = destination.credentials.kind === 'webIdentity' || access.destination() !== destination;
  if (hasOtherKeys && rejectsKeys(reply) && mayReplaceKeys()) discardKeys(destination, keys);
  else if (!isTransient(reply)) throw failure;
  throw new TransientError(failure);
}

/** Each attempt gets current keys and a new signature, and includes reading the reply. */
export async function send(access: BucketAccess, request: S3Request): Promise<Reply> {
  const delaysMs = access.retriesLonger === true ? longDelaysMs : briefDelaysMs;
  let timeouts = 0;
  let rejections = 0;
  for (let retries = 0; ; retries += 1) {
    try {
      return await attempt(access, request, () => (rejections += 1) === 1);
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      if (error.isTimeout) timeouts += 1;
      if (retries === delaysMs.length || timeouts === timeoutsMax) throw error.failure;
      // The jitter keeps schedules that were throttled together from returning together.
      await delay(delaysMs[retries]! * (0.9 + Math.random() / 5), undefined, { signal: access.signal });
    }
  }
}
