import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import { remoteAddressHeader } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { beginLogin, refuseLogin, type AuthenticatedUser } from './begin';
import type { OnFound } from './ldap';
import { qualifiedName } from './ldap-names';
import { LoginThrottle, type LoginSource } from './login-throttle';
import { passwordChecks, type PasswordCheck } from './password-checks';
import { ConcurrencyLimiter } from '@/lib/base/concurrency-limiter';

const waitingMax = 50;

const throttle = singleton('loginThrottle', () => new LoginThrottle());
const limiters = singleton('loginLimiters', () => new Map<string, ConcurrencyLimiter>());

/** Each method has its own limit, so local users can still log in while a directory is slow. */
function limiterOf({ way, atOnceMax }: PasswordCheck): ConcurrencyLimiter {
  return limiters().getOrInsertComputed(way, () => new ConcurrencyLimiter(atOnceMax, waitingMax));
}

function loginSourceOf(request: Request, name: string): LoginSource {
  const id = cookieOf(request, loginCookie());
  return {
    name,
    address: request.headers.get(remoteAddressHeader) ?? '',
    browser: id === null ? null : accounts().logins.browserOf(id, name),
  };
}

function tooMany(waitMs: number, message: string): ApiError {
  return new ApiError('TOO_MANY', message, { waitMs });
}

/** Throws if the caller must wait. */
function count(loginSource: LoginSource, counted?: LoginSource): void {
  const waitMs = throttle().take(loginSource, clock.now(), counted);
  if (waitMs > 0)
    throw tooMany(waitMs, `Too many logins failed. Try again in ${Math.ceil(waitMs / 1_000)} s.`);
}

type Result = { readonly known: AuthenticatedUser | null };

/** Returns null if too many logins are waiting. */
async function authenticate(
  checks: readonly PasswordCheck[],
  name: string,
  password: string,
  onFound: OnFound,
): Promise<Result | null> {
  for (const check of checks) {
    const result = await limiterOf(check).run(async () => ({
      known: await check.verify(name, password, onFound),
    }));
    if (result === null || result.known !== null) return result;
  }
  return { known: null };
}

/** Returns the user, or null if the name or password is wrong. Every attempt counts for the login throttle. */
export async function verifyPassword(
  request: Request,
  name: string,
  password: string,
  checks: readonly PasswordCheck[],
): Promise<AuthenticatedUser | null> {
  const typed = loginSourceOf(request, name);
  // `CORP\ann` and `ann@corp.example` share the counters of `ann`, whether or not she exists.
  const isInDirectory =
    checks.some(({ way }) => way === 'ldap') && accounts().users.findEvenDisabled(name) === null;
  const account = isInDirectory && typed.browser === null ? qualifiedName(name)?.account : undefined;
  const loginSource = account === undefined ? typed : loginSourceOf(request, account);
  /** The same attempt under the name of the directory's entry, which may be unlike the typed one. */
  let alias: LoginSource | null = null;
  const refund = (): void => {
    throttle().refund(loginSource, clock.now());
    if (alias !== null) throttle().refund(alias, clock.now(), loginSource);
  };
  const onFound: OnFound = (found) => {
    const named = loginSourceOf(request, found);
    count(named, loginSource);
    alias = named;
  };
  count(loginSource);
  const result = await authenticate(checks, name, password, onFound).catch((error: unknown) => {
    // A directory outage is not a wrong guess, unless another method has already rejected the password.
    if (checks.length === 1) refund();
    throw error;
  });
  if (result === null) {
    refund();
    throw tooMany(2_000, 'Too many logins are in progress. Try again in a few seconds.');
  }
  if (result.known === null) return null;
  refund();
  throttle().forgive(alias ?? loginSource);
  return result.known;
}

/** Returns the user and the cookie. A wrong name and a wrong password get the same reply, after the same time. */
export async function loginByPassword(
  request: Request,
  name: string,
  password: string,
): Promise<{ readonly known: AuthenticatedUser; readonly cookie: string }> {
  const known = await verifyPassword(request, name, password, passwordChecks());
  if (known === null) {
    refuseLogin(request, 'password', name, 'wrong name or password');
    throw new ApiError('LOGIN_REFUSED', 'The user name or password is incorrect.');
  }
  return { known, cookie: beginLogin(request, known) };
}
