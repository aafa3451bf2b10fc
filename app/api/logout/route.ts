import { route, toErrorResponse } from '@/lib/services/http';
import { logoutResponse } from '@/lib/api/login';
import { needsLogin } from '@/lib/services/core/access/person';
import { endLogin } from '@/lib/services/entry/login/end';

export const POST = route({ auth: 'everybody', reply: logoutResponse }, async ({ request, headers }) => {
  const ended = needsLogin() ? await endLogin(request) : null;
  if (ended?.failure) {
    const response = toErrorResponse(ended.failure, request);
    response.headers.set('set-cookie', ended.cookie);
    return response;
  }
  if (ended !== null) headers.set('set-cookie', ended.cookie);
  return { next: ended?.next ?? null };
});
