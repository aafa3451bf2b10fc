import { aclEntryErrors } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { NodeResponse } from '@/lib/api/znodes';
import type { Current, Edit } from '@/lib/data/editing/edit';
import type { Acl } from '@/lib/data/editing/merge-acl';

export const currentAcl = (node: NodeResponse | null): Current<Acl> =>
  node && { czxid: node.stat.czxid, version: node.stat.aversion, content: node.acl ?? undefined };

export const isComplete = (acl: Acl): boolean =>
  acl.length > 0 && aclEntryErrors(acl).every((error) => error === null);

const isEntry = (entry: Partial<AclEntry> | null): boolean =>
  typeof entry?.scheme === 'string' && typeof entry.id === 'string' && Array.isArray(entry.permissions);

export function isAclEdit(stored: unknown): stored is Edit<Acl> {
  const { base, draft } = stored as Partial<Edit<unknown>>;
  return [base?.content, draft].every((acl) => Array.isArray(acl) && acl.every(isEntry));
}
