import { ApiError, errorStatus, isApiError, type ApiErrorBody, type ApiErrorCode } from '@/lib/api/errors';
import { reasonHeader } from '@/lib/api/reason';
import { noteConsoleTime } from '@/lib/base/console-clock';
import { loginGate } from './login-gate';

/** The one door to the console's HTTP resources. What fails comes out as an ApiError with the body's code. */

export const requestTimeoutMs = 20_000;

/** The console itself did not answer a read: it is down, or the network to it is. */
export class ConsoleUnreachableError extends Error {
  override readonly name = 'ConsoleUnreachableError';
}

export interface RequestOptions {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Sent as it is, instead. */
  readonly bytes?: Blob;
  /** Why a change is made, for the journal. */
  readonly reason?: string;
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
}

/** Sends one request and returns its JSON. If the login has ended, nothing was done: it waits until somebody logs in again. */
export async function request<Result>(url: string, options: RequestOptions = {}): Promise<Result> {
  try {
    return await send<Result>(url, options);
  } catch (error) {
    if (!isApiError(error, 'LOGIN_REQUIRED')) throw error;
    const { method = 'GET', signal } = options;
    if (!(await loginGate.wait(method !== 'GET')) || signal?.aborted === true) throw error;
    return send<Result>(url, options);
  }
}

/**
 * Throws ApiError; ConsoleUnreachableError when a read met no console; and for a change whose answer was lost, ApiError
 * OUTCOME_UNKNOWN, because it may have happened.
 */
async function send<Result>(url: string, options: RequestOptions): Promise<Result> {
  const { method = 'GET', body, bytes, reason = '', signal, timeoutMs = requestTimeoutMs } = options;
  const deadline = endingWith(signal, timeoutMs);
  let response: Response;
  let text: string;
  try {
    response = await fetch(url, {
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
    });
    noteConsoleTime(response.headers.get('date'), Date.now());
    text = await response.text();
  } catch (cause) {
    if (signal?.aborted === true) throw cause;
    throw lostAnswer(method, deadline.signal.aborted, timeoutMs, cause);
  } finally {
    deadline.clear();
  }
  if (response.ok) return (text === '' ? undefined : JSON.parse(text)) as Result;
  const error = errorOf(response.status, text);
  // An open page waits for a console that is starting as it does for one that is down.
  if (method === 'GET' && error.code === 'STARTING') throw new ConsoleUnreachableError(error.message);
  throw error;
}

/** A signal that aborts with the caller's or after the time. `AbortSignal.any` is missing in supported browsers. */
function endingWith(signal: AbortSignal | undefined, timeoutMs: number) {
  const controller = new AbortController();
  const end = (): void => controller.abort(signal?.reason);
  if (signal?.aborted === true) end();
  signal?.addEventListener('abort', end);
  const timer = setTimeout(end, timeoutMs);
  return {
    signal: controller.signal,
    clear: () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
    },
  };
}

function lostAnswer(method: string, timedOut: boolean, timeoutMs: number, cause: unknown): Error {
  const why = timedOut ? `No answer within ${timeoutMs} ms.` : 'The connection to the console broke.';
  if (method !== 'GET') return new ApiError('OUTCOME_UNKNOWN', why, {}, { cause });
  if (timedOut) return new ApiError('TIMEOUT', why, {}, { cause });
  return new ConsoleUnreachableError(why, { cause });
}

/** The error a failed response carries; a body that is not ours (a proxy's page) becomes INTERNAL with the status. */
export function errorOf(status: number, text: string): ApiError {
  try {
    const { error } = JSON.parse(text) as ApiErrorBody;
    if (Object.hasOwn(errorStatus, error.code)) return new ApiError(error.code, error.message, error.details);
  } catch {
    // Not our body; the status is all there is.
  }
  const code: ApiErrorCode = status === 503 ? 'DISCONNECTED' : 'INTERNAL';
  return new ApiError(code, `HTTP status ${status}.`, { status });
}
