import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import { hiddenDigest } from '@/lib/protocol/acl';

/** A mask is never written: it would lock its user out. */
export function refuseHiddenDigests(path: string, acl: readonly AclEntry[]): void {
  const id = hiddenDigest(acl);
  if (id === null) return;
  throw new ApiError(
    'INVALID_ACL',
    `The ACL for ${path} has ${id}, which stands for a digest that the console may not read. Writing it would lock this ` +
      'user out. Give the whole digest, or the password.',
    { path, id },
  );
}
