import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { PasswordChangeRequest, PasswordChangeResponse } from '@/lib/api/users';
import { accounts } from '@/lib/services/core/access/accounts';
import { requireActiveConsole } from '@/lib/services/core/access/decide';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { verifyPassword } from '../login/by-password';
import { localUserCheck } from '../login/password-checks';
import { currentLocalUser } from './users';

/** Changes the caller's password, and ends their logins in all other browsers. */
export async function changeOwnPassword(
  request: Request,
  { currentPassword, password }: PasswordChangeRequest,
): Promise<PasswordChangeResponse> {
  requireActiveConsole();
  const name = currentLocalUser();
  if (name === null)
    throw new ApiError('BAD_REQUEST', 'Only a local user who logged in with a password can change it here.');
  if ((await verifyPassword(request, name, currentPassword, [localUserCheck])) === null) {
    recordAuditEvent({ act: 'passwordChange', result: 'refused', details: { name, why: 'wrong password' } });
    throw new ApiError('LOGIN_REFUSED', 'The current password is incorrect.');
  }
  if (!(await accounts().users.update(name, { password }, cookieOf(request, loginCookie()))))
    throw new ApiError('UNKNOWN_USER', `The user "${name}" was removed.`);
  recordAuditEvent({ act: 'passwordChange', details: { name } });
  return { name };
}
