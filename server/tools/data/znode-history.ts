import type { Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import type { Database } from '@/server/processors/database';
import { touchedBy, type Touch } from '@/server/tree/touched';
import type { Txn } from '@/server/tree/txn';
import { isWithin } from '@/lib/protocol/path';
import { treeOf } from './directory-tree';
import type { ComparedTree, NodeRecord } from './compare';

/** Derives a transaction's changes within a subtree, with the state before and after. Pure. */

export interface Content {
  readonly data: Buffer | null;
  readonly acl: readonly Acl[] | null;
}

export interface ZnodeChange {
  readonly path: string;
  readonly kind: Touch;
  /** Null if the znode did not exist, undefined if that is unknown. */
  readonly before: Content | null | undefined;
  readonly after: Content | null;
}

const copyOf = ({ data, acl }: NodeRecord): Content => ({ data: data && Buffer.from(data), acl });

export class ZnodeHistory {
  private readonly tree: ComparedTree;
  /** Transactions before this zxid are missing, so only values written since then are known. */
  private knownFrom = 0n;

  constructor(
    private readonly database: Database,
    private readonly top: string,
  ) {
    this.tree = treeOf(database);
  }

  missed(next: bigint): void {
    this.knownFrom = next;
  }

  /** Applies a transaction that the tree does not have yet. */
  apply(txn: Txn): ZnodeChange[] {
    const isWanted = (path: string): boolean => isWithin(path, this.top);
    const kinds = [...touchedBy(txn, this.database.tree.ephemerals(txn.clientId), isWanted)];
    const before = kinds.map(([path]) => this.before(path, txn.zxid));
    this.database.apply(txn);
    return kinds.flatMap(([path, kind], index): ZnodeChange[] => {
      const record = this.tree.find(path);
      const was = before[index];
      // The znode was created and deleted in one transaction, so it was never visible.
      if (record === null && was === null) return [];
      return [{ path, kind, before: was, after: record && copyOf(record) }];
    });
  }

  private before(path: string, zxid: bigint): Content | null | undefined {
    const record = this.tree.find(path);
    if (record === null) return this.knownFrom === 0n ? null : undefined;
    // A snapshot is taken while writes continue, so it may already include this transaction.
    const isKnown = record.mzxid >= this.knownFrom && record.mzxid < zxid && record.czxid < zxid;
    return isKnown ? copyOf(record) : undefined;
  }

  /** Returns the changes of a transaction before the snapshot. Only the new values are known. */
  earlier(txn: Txn): ZnodeChange[] {
    const parts = txn.type === ops.multi.code ? txn.txns : [txn];
    const written = new Map(parts.map((part) => [part.path, part]));
    return [...touchedBy(txn, [], (path) => isWithin(path, this.top))].map(([path, kind]): ZnodeChange => {
      const part = written.get(path);
      const isGone = kind === 'delete' || kind === 'sessionEnd' || part === undefined;
      const acl = kind === 'create' || kind === 'acl' ? (part?.acl ?? null) : null;
      return { path, kind, before: undefined, after: isGone ? null : { data: part.data, acl } };
    });
  }
}
