import type { AclIdentity } from '@/lib/api/acl-change';
import { aclIdError, allPermissions } from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import { hiddenDigest } from '@/lib/protocol/acl';

/** How grants and revocations change one ACL. Pure. */

type Change = Pick<JobRequestOf<'aclChange'>, 'grant' | 'revoke' | 'sameAs'>;

const isSame = (left: AclIdentity, right: AclIdentity): boolean =>
  left.scheme === right.scheme && (left.scheme === 'auth' || left.id === right.id);

/** Members add up the entries of one identity. */
export const permissionsIn = (acl: readonly AclEntry[], identity: AclIdentity): PermissionName[] =>
  allPermissions.filter((name) =>
    acl.some((entry) => isSame(entry, identity) && entry.permissions.includes(name)),
  );

/** Leaves the identity one entry, in the place of its first, or none if it has no permissions. */
function withPermissions(
  acl: readonly AclEntry[],
  { scheme, id }: AclIdentity,
  permissions: PermissionName[],
): readonly AclEntry[] {
  const own = permissions.length === 0 ? [] : [{ scheme, id, permissions }];
  const first = acl.findIndex((entry) => isSame(entry, { scheme, id }));
  const others = acl.filter((entry) => !isSame(entry, { scheme, id }));
  return others.toSpliced(first < 0 ? others.length : first, 0, ...own);
}

function adjusted(
  acl: readonly AclEntry[],
  identity: AclIdentity,
  names: readonly PermissionName[],
  isGranted: boolean,
): readonly AclEntry[] {
  const before = permissionsIn(acl, identity);
  const after = allPermissions.filter((name) => (names.includes(name) ? isGranted : before.includes(name)));
  return after.length === before.length ? acl : withPermissions(acl, identity, after);
}

/** Returns `before` itself if nothing changes. `logins` are the console's identities, for which `auth` is short. */
export function changedAcl(
  before: readonly AclEntry[],
  { grant = [], revoke = [], sameAs }: Change,
  logins: readonly AclIdentity[],
): readonly AclEntry[] {
  const expand = (identity: AclIdentity) => (identity.scheme === 'auth' ? logins : [identity]);
  const ceiling = sameAs ? expand(sameAs).flatMap((one) => permissionsIn(before, one)) : allPermissions;
  let acl = before;
  for (const entry of revoke)
    for (const identity of expand(entry)) acl = adjusted(acl, identity, entry.permissions, false);
  // Members may compute digests with another algorithm, so they expand `auth` unless the ACL confirms the console's ids.
  const isConfirmed =
    logins.length > 0 && logins.every((login) => before.some((entry) => isSame(entry, login)));
  for (const entry of grant) {
    const names = entry.permissions.filter((name) => ceiling.includes(name));
    for (const identity of isConfirmed ? expand(entry) : [entry]) acl = adjusted(acl, identity, names, true);
  }
  return acl;
}

/** A digest is named without its hash, which may be a password that was entered by mistake. */
const nameOf = ({ scheme, id }: AclIdentity): string =>
  `${scheme}:${(scheme === 'digest' ? id.split(':')[0]! : id).slice(0, 200)}`;

/** Members with `digestAlg` have hashes that are longer than those of SHA-1. */
const base64Hash = /:(?:[A-Za-z0-9+/]{4}){6,}[A-Za-z0-9+/]{2}[A-Za-z0-9+/=]{2}$/;

const idForms: Readonly<Record<string, string>> = {
  world: '"anyone"',
  digest: 'user:hash, with the hash in Base64',
  ip: 'an IP address or a range such as 10.0.0.0/8',
};

function requireValidId(field: keyof Change, identity: AclIdentity): void {
  const name = nameOf(identity);
  if (hiddenDigest([identity]) !== null)
    throw new ApiError(
      'INVALID_ACL',
      `"${field}" has ${name}:x, which is the mask of a digest that the console may not read. Enter the full digest.`,
    );
  const error = aclIdError(identity.scheme, identity.id);
  // Members store any text as a hash, and such an entry must be removable.
  if (error === null || (error === 'digestHash' && (field !== 'grant' || base64Hash.test(identity.id))))
    return;
  const form = idForms[identity.scheme] ?? 'not empty';
  throw new ApiError('INVALID_ACL', `"${field}" has an invalid id for ${name}. It must be ${form}.`);
}

export function requireValidChange({ grant = [], revoke = [], sameAs }: Change): void {
  if (grant.length + revoke.length === 0)
    throw new ApiError('BAD_REQUEST', 'An aclChange needs at least one entry in "grant" or "revoke".');
  if (sameAs !== undefined && grant.length === 0)
    throw new ApiError('BAD_REQUEST', '"sameAs" needs at least one entry in "grant".');
  if (sameAs !== undefined) requireValidId('sameAs', sameAs);
  for (const [field, entries] of [['grant', grant] as const, ['revoke', revoke] as const])
    for (const entry of entries) {
      requireValidId(field, entry);
      if (entry.permissions.length === 0)
        throw new ApiError('BAD_REQUEST', `"${field}" names no permission for ${nameOf(entry)}.`);
    }
  for (const entry of grant) {
    const both = permissionsIn(revoke, entry).find((name) => entry.permissions.includes(name));
    if (both !== undefined)
      throw new ApiError('BAD_REQUEST', `${both} is both granted to and revoked from ${nameOf(entry)}.`);
  }
}
