import { isUtf8 } from 'node:buffer';
import { z } from 'zod';
import { base64 } from '@/lib/api/common';
import { importError, type ParsedImport } from '../imported';
import { aclEntries, invalidEntryError, savedAcl, SavedTree } from './saved-tree';

/**
 * Parses a zk_shell backup (`cp /a json://!tmp!backup.json/a true`): one object with a property per path, without
 * ephemerals. Values are in base64. The first releases wrote plain text, and no ACLs.
 */

const entry = z.object({ content: z.string().nullable(), acls: savedAcl.optional() });

const isNode = ([path, value]: readonly [string, unknown]): boolean =>
  path.startsWith('/') && typeof value === 'object' && value !== null && 'content' in value;

/** Some texts, such as `8080`, are valid base64 too, but do not decode to text. */
function hasTexts(entries: readonly z.output<typeof entry>[]): boolean {
  if (entries.some(({ acls }) => acls?.length !== 0)) return false;
  return entries.some(
    ({ content }) =>
      content !== null && !(base64.safeParse(content).success && isUtf8(Buffer.from(content, 'base64'))),
  );
}

export async function parseZkShell(value: object): Promise<ParsedImport | null> {
  const members = Object.entries(value);
  if (!members.some(isNode)) return null;
  const entries = members.map(([path, member]) => {
    const node = entry.safeParse(member);
    if (!node.success) throw invalidEntryError(path, 'zk_shell', node.error);
    return { path, ...node.data };
  });
  const encoding = hasTexts(entries) ? 'utf8' : 'base64';
  const tree = new SavedTree();
  for (const { path, content, acls } of entries) {
    if (content !== null && encoding === 'base64' && !base64.safeParse(content).success)
      throw importError(`content of ${path.slice(0, 200)} does not match the format of zk_shell`);
    const data = content === null ? null : Buffer.from(content, encoding);
    await tree.add({ path, data, acl: aclEntries(acls ?? []), ...(encoding === 'utf8' && { isText: true }) });
  }
  return tree.parsed('zk_shell');
}
