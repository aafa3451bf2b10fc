import { journalAclEntriesMax, journalValueBytesMax } from '@/lib/api/changes';
import type { IrreversibleReason } from '@/lib/api/job-reasons';
import { hiddenDigest } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';

/** Why the history cannot keep what a znode was before a change, so that undo cannot restore it. Pure. */

/** Returns null if the ACL can be kept. A null ACL is one that may not be read. */
export function aclLoss(acl: readonly Acl[] | null): IrreversibleReason | null {
  if (acl === null) return 'unreadable';
  if (hiddenDigest(acl) !== null) return 'aclHidden';
  return acl.length > journalAclEntriesMax ? 'aclTooLong' : null;
}

export function valueLoss(bytes: number): IrreversibleReason | null {
  return bytes > journalValueBytesMax ? 'tooLarge' : null;
}
