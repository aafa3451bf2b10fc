import type { Stat } from '@/lib/protocol/data';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { eventTypes } from '@/lib/protocol/proto';
import { sequenceMax } from '@/lib/base/sequence-numbers';

/** The znodes of one member. */

export interface Znode {
  data: Buffer | null;
  readonly owner: bigint;
  readonly czxid: bigint;
  mzxid: bigint;
  pzxid: bigint;
  version: number;
  /** The number of children ever created. It provides the suffix of a sequential child. */
  created: number;
  removed: number;
  readonly children: Set<string>;
}

export type Change =
  | { readonly kind: 'create'; readonly path: string; readonly data: Buffer | null; readonly owner: bigint }
  | { readonly kind: 'set'; readonly path: string; readonly data: Buffer | null }
  | { readonly kind: 'delete'; readonly path: string };

export interface Txn {
  readonly zxid: bigint;
  readonly changes: readonly Change[];
  /** The session that this transaction closes. */
  readonly ended: bigint | null;
}

/** Reports which watches a change triggers. */
export type Heard = (type: number, path: string, watched: 'data' | 'child' | 'both') => void;

export class Tree {
  zxid = 0n;
  readonly nodes = new Map<string, Znode>();

  constructor() {
    this.nodes.set('/', newNode(null, 0n, 0n));
    // The client uses this znode to detect that the member is version 3.5 or later.
    this.nodes.set('/zookeeper/config', newNode(null, 0n, 0n));
  }

  apply({ zxid, changes }: Txn, heard: Heard): void {
    this.zxid = zxid;
    for (const change of changes) this.change(change, zxid, heard);
  }

  private change(change: Change, zxid: bigint, heard: Heard): void {
    const { path } = change;
    if (change.kind === 'set') {
      const node = this.nodes.get(path)!;
      node.data = change.data;
      node.version += 1;
      node.mzxid = zxid;
      return heard(eventTypes.NodeDataChanged, path, 'data');
    }
    const parent = this.nodes.get(parentPath(path))!;
    parent.pzxid = zxid;
    if (change.kind === 'create') {
      this.nodes.set(path, newNode(change.data, change.owner, zxid));
      parent.children.add(nodeName(path));
      // The counter stays at its maximum.
      parent.created = Math.min(parent.created + 1, sequenceMax);
      heard(eventTypes.NodeCreated, path, 'data');
    } else {
      this.nodes.delete(path);
      parent.children.delete(nodeName(path));
      parent.removed += 1;
      heard(eventTypes.NodeDeleted, path, 'both');
    }
    heard(eventTypes.NodeChildrenChanged, parentPath(path), 'child');
  }

  stat(path: string): Stat {
    const node = this.nodes.get(path)!;
    return {
      czxid: node.czxid,
      mzxid: node.mzxid,
      pzxid: node.pzxid,
      ctime: 0n,
      mtime: 0n,
      version: node.version,
      cversion: (node.created + node.removed) | 0,
      aversion: 0,
      ephemeralOwner: node.owner,
      dataLength: node.data?.length ?? 0,
      numChildren: node.children.size,
    };
  }
}

const newNode = (data: Buffer | null, owner: bigint, zxid: bigint): Znode => ({
  data,
  owner,
  czxid: zxid,
  mzxid: zxid,
  pzxid: zxid,
  version: 0,
  created: 0,
  removed: 0,
  children: new Set<string>(),
});
