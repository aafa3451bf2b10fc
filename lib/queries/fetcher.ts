import { ApiError, errorStatus, isApiError, type ApiErrorBody, type ApiErrorCode } from '@/lib/api/errors';
import { reasonHeader } from '@/lib/api/reason';
import { noteConsoleTime } from '@/lib/base/console-clock';
import { takeEarlyResponse } from './early-responses';
import { loginGate } from './login-gate';

/** The transport below the typed client (api.ts). Error responses become an ApiError with the body's code. */

export const requestTimeoutMs = 20_000;

/** The console did not answer a read, because it or the network is down. */
export class ConsoleUnreachableError extends Error {
  override readonly name = 'ConsoleUnreachableError';
}

export interface RequestOptions {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Sent unchanged, instead of `body`. */
  readonly bytes?: Blob;
  /** The reason for a change, for the journal. */
  readonly reason?: string;
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
}

/** Sends a request and returns its JSON. If the login has expired, waits for a new login and sends it again. */
export async function request(url: string, options: RequestOptions = {}): Promise<unknown> {
  try {
    return await send(url, options);
  } catch (error) {
    if (!isApiError(error, 'LOGIN_REQUIRED')) throw error;
    const { method = 'GET', signal } = options;
    if (!(await loginGate.wait(method !== 'GET')) || signal?.aborted === true) throw error;
    return send(url, options);
  }
}

/**
 * Throws ApiError, or ConsoleUnreachableError if a read does not reach the console. A change whose response was lost
 * throws OUTCOME_UNKNOWN, because it may have been applied.
 */
async function send(url: string, options: RequestOptions): Promise<unknown> {
  const { method = 'GET', body, bytes, reason = '', signal, timeoutMs = requestTimeoutMs } = options;
  const deadline = signalWithTimeout(signal, timeoutMs);
  let response: Response;
  let text: string;
  try {
    const pending = method === 'GET' ? takeEarlyResponse(url) : null;
    const early = pending && (await Promise.race([pending, whenAborted(deadline.signal)]));
    response =
      early?.response ??
      (await fetch(url, {
        method,
        headers: {
          accept: 'application/json',
          ...(bytes !== undefined && { 'content-type': 'application/octet-stream' }),
          ...(body !== undefined && { 'content-type': 'application/json' }),
          ...(reason.trim() === '' ? {} : { [reasonHeader]: encodeURIComponent(reason.trim()) }),
        },
        body: bytes ?? (body === undefined ? undefined : JSON.stringify(body)),
        signal: deadline.signal,
        cache: 'no-store',
      }));
    noteConsoleTime(response.headers.get('date'), early?.at ?? Date.now());
    text = await response.text();
  } catch (cause) {
    if (signal?.aborted === true) throw cause;
    throw noResponseError(method, deadline.signal.aborted, timeoutMs, cause);
  } finally {
    deadline.clear();
  }
  if (response.ok) return text === '' ? undefined : JSON.parse(text);
  const error = errorOf(response.status, text);
  // An open page treats a console that is starting like one that is down, and waits for it.
  if (method === 'GET' && error.code === 'STARTING') throw new ConsoleUnreachableError(error.message);
  throw error;
}

const whenAborted = (signal: AbortSignal): Promise<null> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(null)));

/** Combines the caller's signal with a timeout. Some supported browsers lack `AbortSignal.any`. */
function signalWithTimeout(signal: AbortSignal | undefined, timeoutMs: number) {
  const controller = new AbortController();
  const abort = (): void => controller.abort(signal?.reason);
  if (signal?.aborted === true) abort();
  signal?.addEventListener('abort', abort);
  const timer = setTimeout(abort, timeoutMs);
  return {
    signal: controller.signal,
    clear: () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
    },
  };
}

function noResponseError(method: string, timedOut: boolean, timeoutMs: number, cause: unknown): Error {
  const why = timedOut ? `No answer within ${timeoutMs} ms.` : 'The connection to the console was lost.';
  if (method !== 'GET') return new ApiError('OUTCOME_UNKNOWN', why, {}, { cause });
  if (timedOut) return new ApiError('TIMEOUT', why, {}, { cause });
  return new ConsoleUnreachableError(why, { cause });
}

/** Parses an error response. A foreign body, such as a proxy's page, becomes DISCONNECTED (503) or INTERNAL. */
export function errorOf(status: number, text: string): ApiError {
  try {
    const { error } = JSON.parse(text) as ApiErrorBody;
    if (Object.hasOwn(errorStatus, error.code)) return new ApiError(error.code, error.message, error.details);
  } catch {
    // The body is not from the console, so only the status is known.
  }
  const code: ApiErrorCode = status === 503 ? 'DISCONNECTED' : 'INTERNAL';
  return new ApiError(code, `HTTP status ${status}.`, { status });
}
