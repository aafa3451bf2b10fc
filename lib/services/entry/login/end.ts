import 'server-only';
import type { ApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import { remoteAddressHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { writeAuditLine } from '@/lib/services/core/audit/note';
import { checkDisk } from '@/lib/services/core/disk/disk-state';
import { diskRefusal } from '@/lib/services/core/disk/refusal';
import { cookieLine } from './begin';
import { logoutAddress } from './logout-address';

export interface LogoutResult {
  /** The provider's logout address, or null if the login method has none. */
  readonly next: string | null;
  readonly cookie: string;
  /** The error to report if the login has ended only in memory. */
  readonly failure: ApiError | null;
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
  const full = logins.isEndUnstored(id) ? checkDisk() : null;
  const outcome = 'This login has ended, but a restart of the console could make it valid again';
  const failure = logins.isEndUnstored(id) ? diskRefusal(outcome, full?.cause ?? 'space') : null;
  return { next, cookie, failure };
}
