import { aclEntryErrors } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { NodeResponse } from '@/lib/api/znodes';
import type { Current, Edit } from '@/lib/data/editing/edit';
import type { Acl } from '@/lib/data/editing/merge-acl';
import { isSameIdentity } from './change-form';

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

/** Returns the stored entry that a row of the draft edits. An identity can have several entries. */
export function storedEntry({ base, draft }: Edit<Acl>, index: number): AclEntry | undefined {
  const isSame = (entry: AclEntry): boolean => isSameIdentity(entry, draft[index]!);
  return base.content.filter(isSame)[draft.slice(0, index).filter(isSame).length];
}

/** A removed entry stays in the draft without permissions, so that the grid can mark what it loses. */
export const entriesToSave = (edit: Edit<Acl>): Acl =>
  edit.draft.filter(({ permissions }, index) => permissions.length > 0 || !storedEntry(edit, index));
