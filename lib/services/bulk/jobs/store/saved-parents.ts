import 'server-only';
import { z } from 'zod';
import type { AclEntry } from '@/lib/api/common';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { parseStored } from '@/lib/base/stored-json';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { NodeKind } from '@/lib/protocol/owners';
import { storedAcl, storedNodeKind } from '@/lib/services/core/databases/stored-values';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { asBuffer } from '@/lib/store/sqlite/blob';
import type { Db } from '@/lib/store/sqlite/driver';
import type { NewItem } from '../items/item';

/**
 * Stores the parents that members may delete once they are empty. A job saves those of the znodes that it deletes, for
 * its undo. A plan saves those that it needs itself, with the item number that is reserved for creating them again.
 */

/** How many empty parents a plan saves, in case members delete them before it runs. */
export const reservedMax = 1_000;

export interface SavedParent {
  readonly path: string;
  readonly data: Buffer | null;
  readonly acl: readonly AclEntry[];
  readonly kind?: NodeKind | undefined;
  readonly counter: number;
}

export interface ReservedParent extends SavedParent {
  readonly seq: number;
}

/** Returns null if the console could not create the znode as it is. */
export function savedParentOf(path: string, now: ImageParts, kind: NodeKind | undefined): SavedParent | null {
  const { stat, data, acl } = now;
  if (stat === null || data === 'noAuth' || acl === null || hiddenDigest(acl) !== null) return null;
  return { path, data: data && Buffer.from(data), acl: aclView(acl), kind, counter: nextSequence(stat) };
}

export function createOf(cluster: string, { path, data, acl, kind, counter }: SavedParent): NewItem {
  return { cluster, op: 'create', path, data, counter, args: { acl, ...(kind !== undefined && { kind }) } };
}

const storedState = z.looseObject({ acl: storedAcl, kind: storedNodeKind.optional(), counter: z.int() });

export class SavedParents {
  constructor(
    private readonly db: Db,
    private readonly job: string,
  ) {}

  /** A reserved number stays if its parent is saved again. */
  save(parents: readonly (SavedParent & { readonly seq?: number })[]): void {
    if (parents.length === 0) return;
    const insert = this.db.prepare(
      `INSERT INTO savedParents (job, path, seq, state, data) VALUES (?, ?, ?, ?, ?)
       ON CONFLICT (job, path) DO UPDATE SET state = excluded.state, data = excluded.data`,
    );
    this.db.transaction(() => {
      for (const { path, seq = null, acl, kind, counter, data } of parents)
        insert.run(this.job, path, seq, JSON.stringify({ acl, kind, counter }), data);
    })();
  }

  get(path: string): SavedParent | null {
    const [row] = this.db
      .prepare<{ state: string; data: Uint8Array | null }>(
        'SELECT state, data FROM savedParents WHERE job = ? AND path = ?',
      )
      .all(this.job, path);
    if (row === undefined) return null;
    const { acl, kind, counter } = parseStored(storedState, row.state, 'saved parent');
    return { path, acl, kind, counter, data: row.data && asBuffer(row.data) };
  }

  /** Returns the reserved item numbers by path. */
  reserved(): Map<string, number> {
    const rows = this.db
      .prepare<{ path: string; seq: number }>(
        `SELECT path, seq FROM savedParents INDEXED BY reservedParents WHERE job = ? AND seq IS NOT NULL ORDER BY seq LIMIT ?`,
      )
      .all(this.job, reservedMax);
    return new Map(rows.map(({ path, seq }) => [path, seq]));
  }
}
