import { aclEntryErrors } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { aclView } from '@/lib/protocol/acl';
import { parseAcl } from './text';

/** Returns the entries of an ACL in zkCli's notation, or null if members would not accept it as it was meant. */
export function typedAcl(text: string): AclEntry[] | null {
  try {
    const acl = aclView(parseAcl(text.trim()));
    return aclEntryErrors(acl).every((error) => error === null) ? acl : null;
  } catch {
    return null;
  }
}
