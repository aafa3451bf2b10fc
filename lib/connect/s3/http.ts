import { EnvHttpProxyAgent, fetch } from 'undici';
import { trustOptions } from '@/lib/client/authorities';
import type { BackupDestination, StorageServer } from '@/lib/config/backup-destinations';
import { networkError, timeoutError } from './errors';
import { errorCodeIn } from './xml';

/** One HTTP request to S3 or STS, with limits on time and memory. Redirects are never followed, because they would forward credentials. */

/** The size of an upload's parts and of a download's ranges, and the most that is kept of any response. */
export const partBytes = 8 * 1_048_576;
const connectMaxMs = 10_000;
/** A response that keeps trickling in ends after this many timeouts. */
const timeoutsPerRequest = 10;

/** Idle connections close by themselves, so the agent of replaced settings needs no cleanup. */
const agents = new WeakMap<StorageServer, EnvHttpProxyAgent>();

function agentOf(server: StorageServer): EnvHttpProxyAgent {
  if (!agents.has(server)) {
    const trust = { ...trustOptions(server.ca === null ? undefined : [server.ca]), timeout: connectMaxMs };
    const timeouts = { headersTimeout: 0, bodyTimeout: 0 };
    agents.set(
      server,
      new EnvHttpProxyAgent({ connect: trust, requestTls: trust, proxyTls: trustOptions(), ...timeouts }),
    );
  }
  return agents.get(server)!;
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
    const dispatcher = agentOf(server);
    const response = await fetch(url, { ...init, redirect: 'manual', dispatcher, signal: controller.signal });
    const { status, headers } = response;
    idle.refresh();
    const kept = (status === 200 ? range : undefined) ?? { from: 0, bytes: partBytes };
    const { body, hasMore } = await readRange(response.body, kept, () => idle.refresh());
    // Objects are compressed, so they never start like a document. S3 sends white space while it completes an upload.
    const code = status === 206 ? null : errorCodeIn(body.toString('latin1', 0, 65_536));
    return { status, headers, body, hasMore, code };
  } catch (error) {
    signal?.throwIfAborted();
    throw controller.signal.aborted
      ? timeoutError(destination, server, timeoutMs)
      : networkError(destination, server, error);
  } finally {
    clearTimeout(idle);
    clearTimeout(deadline);
    signal?.removeEventListener('abort', abort);
  }
}
