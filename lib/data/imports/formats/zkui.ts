import { joinPath, parentPath } from '@/lib/protocol/path';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { linesOf } from '../decode';
import { checkCount, checkedPath, importError, type ImportNode, type ParsedImport } from '../imported';

/**
 * Parses zkui's lines: `path=name=value`, or `-path` to delete. Line breaks in values are escaped with a backslash.
 * Lines are applied in order, so a value that is set after a delete is kept.
 */

/** zkui writes this in place of values that its user may not see. */
const mask = 'SOPA/PIPA BLACKLISTED VALUE';

/** zkui writes every value as text, so binary bytes are replaced with this character. */
const replacementCharacter = '\ufffd';

function skipReasonOf(value: string): Pick<ImportNode, 'isNot'> {
  if (value.trim() === mask) return { isNot: 'masked' };
  return value.includes(replacementCharacter) ? { isNot: 'damaged' } : {};
}

/** Whether the znode, or an ancestor, is deleted after that line. */
function isDeletedAfter(path: string, line: number, deletes: ReadonlyMap<string, number>): boolean {
  for (let at = path; at !== '/'; at = parentPath(at)) if ((deletes.get(at) ?? 0) > line) return true;
  return false;
}

export async function parseZkui(text: string): Promise<ParsedImport> {
  const nodes = new Map<string, { readonly node: ImportNode; readonly line: number }>();
  /** The last line that deletes each path. */
  const deletes = new Map<string, number>();
  const slice = new TimeSlice();
  for (const [index, line] of linesOf(text).entries()) {
    await slice.yieldIfDue();
    const at = index + 1;
    const start = line.trimStart();
    if (start === '' || start.startsWith('#')) continue;
    if (start.startsWith('-')) {
      deletes.set(checkedPath(start.slice(1).trimEnd(), at), at);
      continue;
    }
    const [parent, name, ...rest] = start.split('=');
    if (parent === undefined || name === undefined || rest.length === 0 || !parent.startsWith('/')) {
      throw importError('a line of zkui must read /path=name=value, or -/path to delete a znode', at);
    }
    const path = checkedPath(joinPath(parent, name), at);
    const value = rest.join('=');
    const data = Buffer.from(value.replaceAll('\\n', '\n'));
    nodes.set(path, { node: { path, data, isText: true, acl: null, ...skipReasonOf(value) }, line: at });
    checkCount(nodes.size);
  }
  const kept = [...nodes.values()].filter(({ node, line }) => !isDeletedAfter(node.path, line, deletes));
  return { format: 'zkui', nodes: kept.map(({ node }) => node), deletes: [...deletes.keys()], unread: [] };
}
