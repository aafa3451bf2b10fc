import { z } from 'zod';
import { base64 } from '@/lib/api/common';
import type { ParsedImport } from '../imported';
import { aclEntries, invalidEntryError, savedAcl, savedOwner, SavedTree } from './saved-tree';

/** Parses a zoocreeper backup: one object with a property per path, which holds the Stat fields, data and ACL. */

const entry = z.object({ ephemeralOwner: savedOwner, data: base64.nullable(), acls: savedAcl });

const isNode = ([path, value]: readonly [string, unknown]): boolean =>
  path.startsWith('/') && typeof value === 'object' && value !== null && 'ephemeralOwner' in value;

export async function parseZoocreeper(value: object): Promise<ParsedImport | null> {
  const members = Object.entries(value);
  if (!members.some(isNode)) return null;
  const tree = new SavedTree();
  for (const [path, member] of members) {
    const node = entry.safeParse(member);
    if (!node.success) throw invalidEntryError(path, 'zoocreeper', node.error);
    const { data, acls, ephemeralOwner: owner } = node.data;
    const bytes = data === null ? null : Buffer.from(data, 'base64');
    await tree.add({ path, data: bytes, acl: aclEntries(acls), owner });
  }
  return tree.parsed('zoocreeper');
}
