import 'server-only';
import { clock } from '@/lib/config/clock';
import { remoteAddressHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { writeAuditLine } from '@/lib/services/core/audit/note';
import { cookieLine } from './begin';
import { logoutAddress } from './logout-address';

export interface LogoutResult {
  /** The provider's logout address, or null if the login method has none. */
  readonly next: string | null;
  readonly cookie: string;
}

/**
 * Logs this browser out, or returns null if it is not logged in. The cookie changes, so the browser cannot show a
 * cached page. The new cookie only identifies the browser as known to the login throttle.
 */
export async function endLogin(request: Request): Promise<LogoutResult | null> {
  const { logins } = accounts();
  const id = cookieOf(request, loginCookie());
  const login = id === null ? null : logins.find(id);
  if (id === null || login === null) return null;
  const next = await logoutAddress(id);
  const cookie = cookieLine(request, logins.end(id));
  writeAuditLine({
    at: clock.now(),
    who: `user:${login.name}`,
    from: request.headers.get(remoteAddressHeader),
    act: 'logout',
    cluster: null,
    path: null,
    reason: null,
    result: 'done',
    details: { way: login.way },
  });
  return { next, cookie };
}
