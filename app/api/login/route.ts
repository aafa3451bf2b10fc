import { route } from '@/lib/services/http';
import { loginRequest, meResponse } from '@/lib/api/login';
import { ApiError } from '@/lib/api/errors';
import { loginByPassword } from '@/lib/services/entry/login/by-password';
import { meOf, visitorOf } from '@/lib/services/entry/login/me';

export const POST = route(
  { auth: 'everybody', body: loginRequest, reply: meResponse },
  async ({ body, request, headers }) => {
    if (!visitorOf(null).ways.password)
      throw new ApiError('BAD_REQUEST', 'Password login is not enabled on this console.');
    const { known, cookie } = await loginByPassword(request, body.name, body.password);
    headers.set('set-cookie', cookie);
    const { name, groups, way, facts } = known;
    return meOf({ claims: { user: name, groups, token: null }, limits: null, way, facts });
  },
);
