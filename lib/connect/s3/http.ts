import type { BackupDestination, StorageServer } from '@/lib/config/backup-destinations';
import { OutboundClient, possibleProxyRefusal } from '@/lib/connect/http/outbound-client';
import { proxyErrorIn, type ProxyError } from '@/lib/connect/http/proxy-error';
import { networkError, storageError, timeoutError, TransientError } from './errors';
import { errorCodeIn } from './xml';

/** One HTTP request to S3 or STS, with limits on time and memory. Redirects are never followed, because they would forward credentials. */

/** The size of an upload's parts and of a download's ranges, and the most that is kept of any response. */
export const partBytes = 8 * 1_048_576;
/** A response that keeps trickling in ends after this many timeouts. */
const timeoutsPerRequest = 10;

const clients = new WeakMap<StorageServer, OutboundClient>();

function clientOf(server: StorageServer): OutboundClient {
  if (!clients.has(server))
    clients.set(server, new OutboundClient(server.ca === null ? undefined : [server.ca]));
  return clients.get(server)!;
}

function proxyFailure(destination: BackupDestination, { message, detail }: ProxyError): Error {
  const failure = storageError(destination, message);
  const isPermanent = /^40[0-7]$|CERT|UNABLE_TO_VERIFY|INVALID_URL/.test(detail);
  return isPermanent ? failure : new TransientError(failure, /TIMEOUT|TIMEDOUT/.test(detail));
}

export interface ByteRange {
  readonly from: number;
  readonly bytes: number;
}

export interface HttpRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Buffer | string;
  /** Cut out of the response if the server ignores the Range header. */
  readonly range?: ByteRange;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

export interface Reply {
  readonly status: number;
  readonly headers: { get(name: string): string | null };
  readonly body: Buffer;
  /** The response continues after `body`. */
  readonly hasMore: boolean;
  /** The code of an error document, which S3 may also send with status 200. */
  readonly code: string | null;
}

async function readRange(body: AsyncIterable<Uint8Array> | null, range: ByteRange, onData: () => void) {
  const chunks: Uint8Array[] = [];
  const end = range.from + range.bytes;
  let at = 0;
  for await (const chunk of body ?? []) {
    onData();
    if (at + chunk.length > range.from) chunks.push(chunk.subarray(Math.max(0, range.from - at), end - at));
    at += chunk.length;
    if (at > end) break;
  }
  return { body: Buffer.concat(chunks), hasMore: at > end };
}

export async function exchange(
  destination: BackupDestination,
  server: StorageServer,
  { url, range, timeoutMs, signal, ...init }: HttpRequest,
): Promise<Reply> {
  signal?.throwIfAborted();
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  const idle = setTimeout(abort, timeoutMs);
  const deadline = setTimeout(abort, timeoutsPerRequest * timeoutMs);
  signal?.addEventListener('abort', abort);
  try {
    const response = await clientOf(server).fetch(url, { ...init, signal: controller.signal });
    const { status, headers } = response;
    idle.refresh();
    const kept = (status === 200 ? range : undefined) ?? { from: 0, bytes: partBytes };
    const { body, hasMore } = await readRange(response.body, kept, () => idle.refresh());
    // Objects are compressed, so they never start like a document. S3 sends white space while it completes an upload.
    const code = status === 206 ? null : errorCodeIn(body.toString('latin1', 0, 65_536));
    const refusal =
      code === null && !headers.has('x-amz-request-id') ? possibleProxyRefusal(url, status) : null;
    if (refusal !== null) throw refusal;
    return { status, headers, body, hasMore, code };
  } catch (error) {
    signal?.throwIfAborted();
    const ofProxy = proxyErrorIn(error);
    if (ofProxy !== undefined) throw proxyFailure(destination, ofProxy);
    throw controller.signal.aborted
      ? timeoutError(destination, server, timeoutMs)
      : networkError(destination, server, error);
  } finally {
    clearTimeout(idle);
    clearTimeout(deadline);
    signal?.removeEventListener('abort', abort);
  }
}
