import { z } from 'zod';
import { isWithin } from '@/lib/protocol/path';
import { importError, type ParsedImport } from '../imported';
import { aclEntries, invalidEntryError, savedAcl, savedOwner, SavedTree } from './saved-tree';

/**
 * The format of NiFi's zk-migrator: a list whose first item names the ensemble, followed by one item per znode in any
 * order. Data is a list of Java bytes, from -128 to 127.
 */

const head = z.object({ connectString: z.string(), path: z.string(), servers: z.unknown().optional() });
const entry = z.object({
  path: z.string(),
  data: z.array(z.int().min(-128).max(255)).nullable().default(null),
  acls: savedAcl.default([]),
  ephemeralOwner: savedOwner,
});

/** The first releases wrote absolute paths, and no list of servers. */
function rootOf({ path, servers }: z.output<typeof head>): string {
  return servers === undefined && path !== '/' ? path : '';
}

/** Returns the root znode of the export from the start of the file, or null for other files. */
export function migratorRootOf(file: Uint8Array): string | null {
  const first = /^\s*\[\s*(\{[^{}]*\})/.exec(Buffer.from(file).toString())?.[1] ?? 'null';
  try {
    return head.safeParse(JSON.parse(first)).data?.path ?? null;
  } catch {
    return null;
  }
}

export async function parseMigrator([first, ...rest]: readonly unknown[]): Promise<ParsedImport | null> {
  const source = head.safeParse(first);
  if (!source.success) return null;
  const root = rootOf(source.data);
  const tree = new SavedTree();
  for (const [index, item] of rest.entries()) {
    const node = entry.safeParse(item);
    if (!node.success) throw invalidEntryError(`znode ${index + 1}`, 'NiFi’s zk-migrator', node.error);
    const { data, acls, ephemeralOwner: owner } = node.data;
    const path = isWithin(node.data.path, root) ? node.data.path.slice(root.length) : null;
    if (path === null) throw importError(`${node.data.path.slice(0, 200)} is not below ${root}`);
    const bytes = data === null ? null : Buffer.from(data);
    await tree.add({ path: path || '/', data: bytes, acl: aclEntries(acls), owner });
  }
  return tree.parsed('nifi');
}
