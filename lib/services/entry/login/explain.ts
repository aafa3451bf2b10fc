import 'server-only';
import type { z } from 'zod';
import { matchedBy, matchRole, type PermissionQuery } from '@/lib/access/explain';
import { accessPattern, accessPatternError } from '@/lib/access/path-pattern';
import type { RolePermission } from '@/lib/access/permissions';
import { appliesToCluster, type Claims, type ClusterPermissions, type Role } from '@/lib/access/roles';
import type { AccessResponse, AccessRole, accessQuery } from '@/lib/api/access';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { permissionsFor, type Person } from '@/lib/services/core/access/person';
import { findCluster, knownClusters } from '@/lib/services/core/clusters/find';

/**
 * Answers "Why can I (not) do this?". Roles name users, clusters and paths, so callers see only their own roles and the
 * roles for clusters whose audit log they may read.
 */

type Query = z.output<typeof accessQuery>;

const mayAudit = (cluster: string): boolean => currentPermissions(cluster).hasAll('audit');

function requireAudit(where: readonly string[]): void {
  if (where.some(mayAudit)) return;
  throw new ApiError('FORBIDDEN', 'You need the "audit" permission to check other users.', {
    right: 'audit',
    ...(where.length === 1 && { cluster: where[0] }),
  });
}

interface AccessQuery {
  readonly claims: Claims;
  readonly person: AccessResponse['person'];
  /** Null if the caller asks about another user. */
  readonly self: Person | null;
  readonly isDisabled: boolean;
}

function other(name: string, typed: readonly string[] | undefined): AccessQuery {
  const { users, logins } = accounts();
  const login = typed === undefined ? logins.latestOf(name) : null;
  const local = typed === undefined && login === null ? users.findEvenDisabled(name) : null;
  const groups = typed ?? login?.groups ?? local?.groups ?? [];
  return {
    claims: { user: name, groups, token: null },
    person: { name, kind: 'user', way: login?.way ?? null, groups: [...groups], facts: login?.facts ?? {} },
    self: null,
    isDisabled: local !== null && local.disabled !== null,
  };
}

function self(): AccessQuery {
  const { person } = currentActor();
  if (person === null || person === 'console')
    throw new ApiError('BAD_REQUEST', 'This console has no login, so everybody may do everything.');
  const { claims, way, facts } = person;
  const kind = claims.user === null ? 'token' : 'user';
  const name = claims.user ?? claims.token ?? '';
  return {
    claims,
    person: { name, kind, way, groups: [...claims.groups], facts: { ...facts } },
    self: person,
    isDisabled: false,
  };
}

function questionOf({ cluster, right: permission, path }: Query): PermissionQuery | null {
  if (cluster === undefined || permission === undefined) return null;
  const { id } = findCluster(cluster);
  if (path === undefined || path === '') return { cluster: id, right: permission, path: null, isDeep: true };
  const fault = accessPatternError(path);
  if (fault !== null)
    throw new ApiError('BAD_PATH', `"${path.slice(0, 200)}" is not a valid path: ${fault}.`);
  const { isDeep } = accessPattern(path);
  return {
    cluster: id,
    right: permission,
    path: isDeep ? path.slice(0, -'/**'.length) || '/' : path,
    isDeep,
  };
}

function allows(
  access: ClusterPermissions,
  permission: RolePermission,
  { path, isDeep }: PermissionQuery,
): boolean {
  if (path === null) return access.hasAll(permission);
  return isDeep ? access.below(permission, path) : access.at(permission, path);
}

function roleView(
  role: Role,
  claims: Claims,
  question: PermissionQuery | null,
  clusters: readonly string[],
): AccessRole {
  const isAudited = clusters.some((id) => appliesToCluster(role, id) && mayAudit(id));
  return {
    name: role.name,
    by: [...matchedBy(role, claims)],
    who: isAudited ? [...role.who] : null,
    clusters: role.clusters?.filter((id) => clusters.includes(id)) ?? null,
    paths: role.paths?.map(({ text }) => text) ?? null,
    can: [...role.can],
    verdict: question === null ? null : matchRole(role, claims, question),
  };
}

export function explainAccess(query: Query): AccessResponse {
  const clusters = knownClusters().map(({ id }) => id);
  const question = questionOf(query);
  if (query.user !== undefined) requireAudit(question === null ? clusters : [question.cluster]);
  const asked = query.user === undefined ? self() : other(query.user, query.groups);
  const { claims, person, isDisabled } = asked;
  const roles = consoleHost()
    .settings.access.roles.filter(
      (role) =>
        clusters.some((id) => appliesToCluster(role, id) && mayAudit(id)) ||
        (asked.self !== null && matchedBy(role, claims).length > 0),
    )
    .map((role) => roleView(role, claims, question, clusters));
  const asPerson: Person = asked.self ?? { claims, way: 'password', limits: null, facts: {} };
  return {
    person,
    mayAskOthers: clusters.some(mayAudit),
    roles,
    isAllowed:
      question && !isDisabled && allows(permissionsFor(asPerson, question.cluster), question.right, question),
    isDisabled,
    isLimited: asPerson.limits !== null,
  };
}
