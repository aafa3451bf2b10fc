import 'server-only';
import { usablePermissions } from '@/lib/access/grants';
import { accessPatternError } from '@/lib/access/path-pattern';
import { clusterPermissions, rolePermissions, type RolePermission } from '@/lib/access/permissions';
import { permissionsOfToken } from '@/lib/access/accounts/token-permissions';
import type { TokenRecord } from '@/lib/access/accounts/tokens';
import { ApiError } from '@/lib/api/errors';
import type { NewTokenResponse, newTokenRequest, TokensResponse, TokenView } from '@/lib/api/tokens';
import { dayMs } from '@/lib/base/duration';
import type { z } from 'zod';
import { clock } from '@/lib/config/clock';
import { accounts } from '@/lib/services/core/access/accounts';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions, knowsCluster, requireActiveConsole } from '@/lib/services/core/access/decide';
import { needsLogin, subjectOf, type Person } from '@/lib/services/core/access/person';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';

/** Manages personal tokens. A token never has more permissions than its owner, because each request checks both. */

function currentPerson(): Person | null {
  const { person } = currentActor();
  return person === 'console' ? null : person;
}

const clusterIds = (): string[] => listedClusters(consoleHost().settings).map(({ id }) => id);

function ownPermissions(): RolePermission[] {
  if (!needsLogin()) return [...rolePermissions];
  const person = currentPerson();
  return person === null ? [] : usablePermissions(consoleHost().settings.access.roles, person, clusterIds());
}

/** A user with every permission in every cluster manages all users' tokens. */
function seesAll(): boolean {
  const known = listedClusters(consoleHost().settings).filter(({ id }) => knowsCluster(id));
  const all = known.map(({ id }) => currentPermissions(id));
  return (
    all.length > 0 &&
    clusterPermissions.every((permission) => all.every((access) => access.hasAll(permission)))
  );
}

const copyOf = (texts: readonly string[] | null | undefined): string[] | null => (texts ? [...texts] : null);

function viewOf(token: TokenRecord): TokenView {
  const { id, name, owner, limits, made, ends, used, usedFrom, isSuspended } = token;
  const permissions = permissionsOfToken(token, {
    users: accounts().users,
    roles: consoleHost().settings.access.roles,
    clusters: clusterIds(),
    now: clock.now(),
  });
  return {
    id,
    name,
    owner,
    isOwn: isOwnToken(token),
    isSuspended,
    permissions,
    can: limits && permissions,
    clusters: copyOf(limits?.clusters),
    paths: copyOf(limits?.paths),
    made,
    ends,
    used,
    usedFrom,
  };
}

const isOwnToken = ({ owner }: TokenRecord): boolean =>
  owner !== null && owner === currentPerson()?.claims.user;

function visible(): TokenRecord[] {
  const all = accounts().tokens.list();
  return seesAll() ? all : all.filter(isOwnToken);
}

export function tokensOf(): TokensResponse {
  const isToken = currentPerson()?.way === 'token';
  return {
    tokens: needsLogin() ? visible().map(viewOf) : [],
    rights: ownPermissions(),
    clusters: knownClusters().map(({ id }) => id),
    seesAll: seesAll(),
    block: !needsLogin() ? 'noLogin' : isToken ? 'isToken' : null,
  };
}

/** Tokens cannot manage tokens, so a leaked one cannot create a successor that outlives it. */
function requirePerson(): Person & { readonly claims: { readonly user: string } } {
  const person = currentPerson();
  if (person === null)
    throw new ApiError(
      'UNSUPPORTED',
      'Tokens are available only if login is configured. Without it, programs need no token.',
    );
  const { user } = person.claims;
  if (person.way === 'token' || user === null)
    throw new ApiError('FORBIDDEN', 'A token cannot create or remove tokens. Log in to do that.');
  return { ...person, claims: { ...person.claims, user } };
}

function requireOwn(request: z.output<typeof newTokenRequest>): RolePermission[] | null {
  const own = ownPermissions();
  const foreign = request.can?.find((permission) => !own.some((one) => one === permission));
  if (foreign !== undefined)
    throw new ApiError(
      'BAD_REQUEST',
      `You don't have the "${foreign}" permission, so your token cannot have it.`,
    );
  const clusters = knownClusters().map(({ id }) => id);
  const unknown = request.clusters?.find((id) => !clusters.includes(id));
  if (unknown !== undefined)
    throw new ApiError(
      'BAD_REQUEST',
      `The cluster "${unknown}" does not exist, or you have no access to it.`,
    );
  for (const path of request.paths ?? []) {
    const fault = accessPatternError(path);
    if (fault !== null)
      throw new ApiError('BAD_PATH', `${path} is not a path such as /app/orders/**: ${fault}.`, { path });
  }
  return request.can === null ? null : own.filter((permission) => request.can?.includes(permission));
}

export function makeToken(request: z.output<typeof newTokenRequest>): NewTokenResponse {
  requireActiveConsole();
  const person = requirePerson();
  const { claims, way } = person;
  const can = requireOwn(request);
  const { name, days, clusters, paths } = request;
  const isLimited = can !== null || clusters !== null || paths !== null;
  const ends = days === null ? null : clock.now() + days * dayMs;
  const { tokens } = accounts();
  const text = tokens.add({
    name,
    owner: claims.user,
    way: way === 'token' ? null : way,
    subject: subjectOf(person),
    groups: claims.groups,
    limits: isLimited ? { can: can ?? [...clusterPermissions], clusters, paths } : null,
    ends,
  });
  if (text === null)
    throw new ApiError('TOKEN_EXISTS', `You have a token named "${name}". Choose another name.`);
  recordAuditEvent({ act: 'tokenAdd', details: { name, ends, can, clusters, paths } });
  const made = visible().find((token) => isOwnToken(token) && token.name === name);
  if (made === undefined) throw new Error('The new token is missing.');
  return { text, token: viewOf(made) };
}

export function removeToken(id: string): TokensResponse {
  requireActiveConsole();
  requirePerson();
  const token = visible().find((one) => one.id === id);
  if (token === undefined)
    throw new ApiError('UNKNOWN_TOKEN', 'There is no such token, or it is somebody else’s.');
  const { name, owner } = token;
  accounts().tokens.remove(name, owner);
  recordAuditEvent({ act: 'tokenRemove', details: { name, owner } });
  return tokensOf();
}
