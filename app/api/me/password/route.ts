import { route } from '@/lib/services/http';
import { passwordChangeRequest, passwordChangeResponse } from '@/lib/api/users';
import { changeOwnPassword } from '@/lib/services/entry/users/own-password';

export const PUT = route(
  { auth: 'people', body: passwordChangeRequest, reply: passwordChangeResponse },
  ({ request, body }) => changeOwnPassword(request, body),
);
