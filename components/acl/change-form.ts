import type { AclIdentity } from '@/lib/api/acl-change';
import {
  aclIdError,
  allPermissions,
  diffAcl,
  type AclEntryError,
  type PresetName,
} from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import type { JobRequestOf } from '@/lib/api/jobs';

/** The form that changes the ACLs of subtrees, and its conversion to job requests. */

export const changeModes = ['grant', 'revoke', 'rotate', 'replace'] as const;

export interface AclChangeForm {
  readonly mode: (typeof changeModes)[number];
  /** In `rotate` mode, this is the identity that `newIdentity` replaces. */
  readonly identity: AclIdentity;
  /** Null until the user chooses. */
  readonly permissions: readonly PermissionName[] | null;
  readonly newIdentity: AclIdentity;
  /** `source` is the ACL of the znode on screen. */
  readonly replacement: PresetName | 'source';
}

export const emptyForm: AclChangeForm = {
  mode: 'grant',
  identity: { scheme: 'digest', id: '' },
  permissions: null,
  newIdentity: { scheme: 'digest', id: '' },
  replacement: 'source',
};

/** The defaults follow least privilege: a grant adds only READ, and a revocation removes all permissions. */
export const permissionsOf = ({ mode, permissions }: AclChangeForm): readonly PermissionName[] =>
  permissions ?? (mode === 'grant' ? ['READ'] : allPermissions);

/** Validates an identity. The hash of an existing digest may have any format, but must not be empty or masked as `x`. */
export function identityError({ scheme, id }: AclIdentity, isNew: boolean): AclEntryError | null {
  const error = aclIdError(scheme, id);
  return error === 'digestHash' && !isNew && !/:x?$/.test(id) ? null : error;
}

export const isSameIdentity = (left: AclIdentity, right: AclIdentity): boolean =>
  left.scheme === right.scheme && left.id === right.id;

/** Returns null while the form is incomplete. */
export function changeRequestOf(
  form: AclChangeForm,
  paths: readonly string[],
): JobRequestOf<'aclChange'> | null {
  const { mode, identity, newIdentity } = form;
  const request = { kind: 'aclChange' as const, paths: [...paths] };
  if (identityError(identity, mode === 'grant') !== null) return null;
  if (mode === 'rotate') {
    if (identityError(newIdentity, true) !== null || isSameIdentity(identity, newIdentity)) return null;
    return { ...request, grant: [{ ...newIdentity, permissions: [...allPermissions] }], sameAs: identity };
  }
  const entries = [{ ...identity, permissions: [...permissionsOf(form)] }];
  if (entries[0]!.permissions.length === 0) return null;
  return mode === 'grant' ? { ...request, grant: entries } : { ...request, revoke: entries };
}

/** Expresses an edit of one ACL as grants and revocations. An identity that was removed loses all permissions. */
export function changeBetween(
  before: readonly AclEntry[],
  after: readonly AclEntry[],
): Record<'grant' | 'revoke', AclEntry[]> {
  const change: Record<'grant' | 'revoke', AclEntry[]> = { grant: [], revoke: [] };
  for (const { kind, scheme, id, before: had, after: has } of diffAcl(before, after)) {
    const granted = has.filter((name) => !had.includes(name));
    const revoked = (kind === 'removed' ? allPermissions : had).filter((name) => !has.includes(name));
    if (granted.length > 0) change.grant.push({ scheme, id, permissions: granted });
    if (revoked.length > 0) change.revoke.push({ scheme, id, permissions: revoked });
  }
  return change;
}
