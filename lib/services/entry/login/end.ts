import 'server-only';
import { clock } from '@/lib/config/clock';
import { remoteAddressHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { writeLine } from '@/lib/services/core/audit/note';
import { cookieLine } from './begin';
import { logoutAddress } from './logout-address';

export interface Ended {
  /** Where the provider ends its own login; null for ways without such a page. */
  readonly next: string | null;
  readonly cookie: string;
}

/**
 * Ends the login of this browser; null where it has none. Its cookie changes, so that the browser cannot show a page from before, and
 * shows from now on only that the browser is known (guesses.ts).
 */
export async function endLogin(request: Request): Promise<Ended | null> {
  const { logins } = accounts();
  const id = cookieOf(request, loginCookie());
  const login = id === null ? null : logins.find(id);
  if (id === null || login === null) return null;
  const next = await logoutAddress(id);
  const cookie = cookieLine(request, logins.end(id));
  writeLine({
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
