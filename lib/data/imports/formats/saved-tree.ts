import { z } from 'zod';
import type { AclEntry } from '@/lib/api/common';
import type { ApiError } from '@/lib/api/errors';
import { aclView } from '@/lib/protocol/acl';
import { nodeKindOf } from '@/lib/protocol/owners';
import { isSystem } from '@/lib/protocol/path';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { checkCount, checkedPath, importError, type ImportNode, type ParsedImport } from '../imported';

/** Code shared by the parsers of other tools' backups, which have absolute paths, numeric ACLs and system znodes. */

const id = z.object({ scheme: z.string(), id: z.string() });
const perms = z.int().min(0).max(31);
/** zoocreeper writes the first form; zk_shell and NiFi write the second, which is Java's. */
export const savedAcl = z.array(
  z.union([
    id.extend({ perms }),
    z.object({ perms, id }).transform((entry) => ({ perms: entry.perms, ...entry.id })),
  ]),
);
/** A string, because a session id has too many digits for a number. */
export const savedOwner = z.string().regex(/^-?\d{1,20}$/);

export function invalidEntryError(entry: string, program: string, { issues }: z.ZodError): ApiError {
  const field = issues[0]?.path.join('.') ?? '';
  return importError(
    `${field === '' ? '' : `${field} of `}${entry.slice(0, 200)} does not match the format of ${program}`,
  );
}

interface SavedNode extends Pick<ImportNode, 'isText'> {
  readonly path: string;
  readonly data: Buffer | null;
  readonly acl: readonly AclEntry[];
  /** The `ephemeralOwner` of its Stat, if the tool writes it. */
  readonly owner?: string;
}

/** Tools write an empty ACL if they do not know the real one. Members would reject it. */
export const knownAcl = (acl: readonly AclEntry[]): readonly AclEntry[] | null =>
  acl.length === 0 ? null : acl;

export const aclEntries = (acl: z.output<typeof savedAcl>): AclEntry[] => aclView(acl);

function kindOf(owner: string): Partial<ImportNode> {
  const kind = nodeKindOf(BigInt(owner));
  if (kind.kind === 'ephemeral') return { isNot: 'ephemeral' };
  return kind.kind === 'persistent' ? {} : { kind };
}

export class SavedTree {
  private readonly nodes: ImportNode[] = [];
  private readonly left: { path: string; why: 'system' }[] = [];
  private readonly slice = new TimeSlice();

  async add({ path, acl, owner = '0', ...value }: SavedNode): Promise<void> {
    await this.slice.yieldIfDue();
    if (isSystem(path)) {
      this.left.push({ path, why: 'system' });
      return;
    }
    const relativePath = path === '/' ? '' : checkedPath(path);
    this.nodes.push({ path: relativePath, ...value, acl: knownAcl(acl), ...kindOf(owner) });
    checkCount(this.nodes.length);
  }

  parsed(format: ParsedImport['format']): ParsedImport {
    if (this.nodes.length === 0) throw importError('it has no znodes');
    return { format, nodes: this.nodes, deletes: [], unread: [], left: this.left };
  }
}
