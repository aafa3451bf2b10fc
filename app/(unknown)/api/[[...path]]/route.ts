import type { ApiErrorBody } from '@/lib/api/errors';
import { pageHeader } from '@/lib/config/host';

/**
 * Answers the API's unknown paths, for which Next would send its HTML page to a program. The folder `(unknown)` keeps this
 * file out of `app/api`, where every file is a documented route.
 */
function refuse(request: Request): Response {
  const [pathname = ''] = (request.headers.get(pageHeader) ?? '').split('?', 1);
  const message = `The API has no route ${pathname.slice(0, 200)}. /api/openapi.json lists all routes.`;
  const body: ApiErrorBody = { error: { code: 'BAD_REQUEST', message, details: {} } };
  return Response.json(body, { status: 404, headers: { 'cache-control': 'no-store' } });
}

export { refuse as DELETE, refuse as GET, refuse as OPTIONS, refuse as PATCH, refuse as POST, refuse as PUT };
