import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import { hiddenDigest } from '@/lib/protocol/acl';

/** Rejects an ACL with a masked digest, because writing the mask would lock that user out. */
export function refuseHiddenDigests(path: string, acl: readonly AclEntry[]): void {
  const id = hiddenDigest(acl);
  if (id === null) return;
  throw new ApiError(
    'INVALID_ACL',
    `The ACL for ${path} has ${id}, which is the mask of a digest that the console may not read. Writing it would lock this ` +
      'user out. Enter the full digest or the password.',
    { path, id },
  );
}
