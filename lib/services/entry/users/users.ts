import 'server-only';
import { isAssignedTo, roleSubjectsOf, type Role } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { NewUserRequest, UsersResponse, UserUpdateRequest } from '@/lib/api/users';
import { accountNameMax } from '@/lib/api/account-rules';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { currentActor } from '@/lib/services/core/access/actor';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { mayChangeSettings } from '@/lib/services/core/access/person';
import { isAccountValid } from '@/lib/services/core/access/still-valid';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { reviewWatches } from '@/lib/services/history/watches/cluster-watches';

/** Manages local users, with the same effects as `zoodeck user`. Callers cannot lock themselves out. */

const hasLocalUsers = (): boolean => consoleHost().settings.access.login?.users === true;

/** Returns null unless the caller logged in as a local user. */
export function currentLocalUser(): string | null {
  const { person } = currentActor();
  return person !== null && person !== 'console' && person.way === 'password' ? person.claims.user : null;
}

function rolesOf(user: string, groups: readonly string[]): Role[] {
  const subjects = roleSubjectsOf({ user, groups, token: null });
  return consoleHost().settings.access.roles.filter((role) => isAssignedTo(role, subjects));
}

function groupsInRoles(): string[] {
  const subjects = consoleHost().settings.access.roles.flatMap(({ who }) => who);
  return [...new Set(subjects.flatMap((subject) => /^group:(.+)/.exec(subject)?.[1] ?? []))].sort();
}

export function listUsers(): UsersResponse {
  if (!hasLocalUsers()) return { isEnabled: false, users: [], groups: [] };
  const { users, logins, tokens } = accounts();
  const lastSeen = logins.lastSeen('password');
  const owners = tokens.list().map(({ owner }) => owner);
  return {
    isEnabled: true,
    groups: groupsInRoles(),
    users: users.list().map(({ name, groups, added, disabled }) => ({
      name,
      added,
      groups: [...groups],
      roles: rolesOf(name, groups).map((role) => role.name),
      tokens: owners.filter((owner) => owner === name).length,
      lastSeen: lastSeen.get(name) ?? null,
      isDisabled: disabled !== null,
      isCaller: name === currentLocalUser(),
    })),
  };
}

function requireUserManagement(): void {
  if (!hasLocalUsers())
    throw new ApiError('TURNED_OFF', 'Local users are turned off.', { enableWith: 'login: { users: true }' });
  const { person } = currentActor();
  // Otherwise a leaked token could create an account that outlives it.
  if (person !== 'console' && person?.way === 'token')
    throw new ApiError('FORBIDDEN', 'A token cannot change users. Log in to do that, or use "zoodeck user".');
  // Two administrators could otherwise disable each other at the same time.
  if (!isAccountValid(currentActor()))
    throw new ApiError('LOGIN_REQUIRED', 'Your account was removed or disabled.');
}

const unknownUser = (name: string): ApiError =>
  new ApiError('UNKNOWN_USER', `There is no user "${name.slice(0, accountNameMax)}".`);

export async function addUser({ name, password, groups }: NewUserRequest): Promise<UsersResponse> {
  requireUserManagement();
  currentAuditContext().details = { name, groups };
  if (!(await accounts().users.add(name, password, groups)))
    throw new ApiError('USER_EXISTS', `The user "${name}" already exists.`);
  return listUsers();
}

function requireSafeOwnUpdate(name: string, { password, groups }: UserUpdateRequest): void {
  if (password !== undefined)
    throw new ApiError(
      'OWN_ACCOUNT',
      'To change your own password, use Change password, which asks for the current one.',
    );
  if (groups === undefined) return;
  const claims = { user: name, groups, token: null };
  if (!mayChangeSettings({ claims, way: 'password', limits: null, facts: {} }))
    throw new ApiError('OWN_ACCOUNT', 'With these groups you would lose the "settings" permission.');
}

function setUserDisabled(name: string, isDisabled: boolean): UsersResponse {
  const auditContext = currentAuditContext();
  auditContext.act = isDisabled ? 'userDisable' : 'userEnable';
  auditContext.details = { name: name.slice(0, accountNameMax) };
  if (isDisabled && name === currentLocalUser())
    throw new ApiError('OWN_ACCOUNT', 'You cannot disable your own account.');
  if (!accounts().users.setDisabled(name, isDisabled)) throw unknownUser(name);
  reviewWatches();
  return listUsers();
}

export async function updateUser(
  request: Request,
  name: string,
  update: UserUpdateRequest,
): Promise<UsersResponse> {
  requireUserManagement();
  if (update.isDisabled !== undefined) return setUserDisabled(name, update.isDisabled);
  const auditContext = currentAuditContext();
  if (update.password !== undefined) auditContext.act = 'passwordReset';
  auditContext.details = { name: name.slice(0, accountNameMax), groups: update.groups };
  const isCaller = name === currentLocalUser();
  if (isCaller) requireSafeOwnUpdate(name, update);
  const keptLogin = isCaller ? cookieOf(request, loginCookie()) : null;
  if (!(await accounts().users.update(name, update, keptLogin))) throw unknownUser(name);
  reviewWatches();
  return listUsers();
}

export function removeUser(name: string): UsersResponse {
  requireUserManagement();
  const auditContext = currentAuditContext();
  auditContext.details = { name: name.slice(0, accountNameMax) };
  if (name === currentLocalUser()) throw new ApiError('OWN_ACCOUNT', 'You cannot remove your own account.');
  const { users, tokens } = accounts();
  if (!users.remove(name)) throw unknownUser(name);
  auditContext.details = { name, tokens: tokens.removeAllOf(name) };
  reviewWatches();
  return listUsers();
}
