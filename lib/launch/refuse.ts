import type { ServerResponse } from 'node:http';
import { errorStatus, type ApiErrorBody, type ApiErrorCode } from '@/lib/api/errors';
import { fixedHeaders } from './headers';

/** Rejects a request before it reaches a route, with the API's error body. */
export function refuse(
  response: ServerResponse,
  code: ApiErrorCode,
  message: string,
  status: number = errorStatus[code],
): void {
  const body: ApiErrorBody = { error: { code, message, details: {} } };
  response.writeHead(status, {
    ...fixedHeaders,
    'content-type': 'application/json',
    'cache-control': 'no-store',
  });
  response.end(JSON.stringify(body));
}
