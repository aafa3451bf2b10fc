import 'server-only';
import type { Secret } from '@/lib/config/secret';
import { fetchOutbound } from '@/lib/services/core/http/outbound';
import { possibleProxyRefusal } from '@/lib/connect/http/outbound-client';

/** How long a target may take to respond. */
export const targetTimeoutMs = 10_000;

export interface TargetRequest {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly body?: unknown;
  /** The default is true for a GET. */
  readonly readsReply?: boolean;
  readonly authorization?: Secret | null;
}

/** Returns the JSON response, if it is wanted. Throws if the target does not accept the request. Follows no redirect. */
export async function requestTarget(url: string, request: TargetRequest): Promise<unknown> {
  const { method, body, authorization = null, readsReply = method === 'GET' } = request;
  const response = await fetchOutbound(url, {
    method,
    headers: {
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...(authorization !== null && { authorization: authorization.reveal() }),
    },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(targetTimeoutMs),
  });
  const { ok, status } = response;
  if (ok && readsReply) return response.json();
  await response.body?.cancel();
  if (ok) return null;
  const error = possibleProxyRefusal(url, status) ?? new Error(`the target answers with status ${status}`);
  throw Object.assign(error, { status });
}
