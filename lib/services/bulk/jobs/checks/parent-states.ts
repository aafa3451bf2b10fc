import 'server-only';
import { LRUCache } from 'lru-cache';
import type { AclEntry } from '@/lib/api/common';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclOf } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import type { NewItem } from '../items/item';

/** Tracks the parents of a plan's items in one cluster, as they will be when the items run. */

/** A walk needs the same few parents repeatedly. */
const cacheMax = 50_000;

/** A znode as a planner has read it. A part that the console may not read is null. */
export type SeenZnode = Pick<WalkedZnode, 'stat' | 'acl'>;

export interface ParentState extends SeenZnode {
  readonly is: 'existing' | 'new' | 'missing';
  /** The children of an existing znode, after the items so far. */
  children: number;
}

const missing = (): ParentState => ({ is: 'missing', stat: null, acl: null, children: 0 });

export class ParentStates {
  private readonly read = new LRUCache<string, ParentState>({ max: cacheMax });
  private readonly created = new Map<string, readonly AclEntry[]>();
  private readonly newAcls = new LRUCache<string, { acl: readonly Acl[]; stage: number }>({ max: cacheMax });
  /** Most items have the same parent as the one before. */
  private last: { readonly path: string; readonly state: ParentState } | null = null;

  constructor(private readonly tree: TreeSource) {}

  async at(path: string): Promise<ParentState> {
    return this.known(path) ?? this.find(path);
  }

  /** Returns undefined if the znode must be read. A plan has millions of items, so it avoids a promise for each lookup. */
  known(path: string): ParentState | undefined {
    if (this.last?.path === path) return this.last.state;
    const acl = this.created.get(path);
    const state: ParentState | undefined =
      acl === undefined ? this.read.get(path) : { is: 'new', stat: null, acl: aclOf(acl), children: 0 };
    if (state !== undefined) this.last = { path, state };
    return state;
  }

  /** Returns the ACL that a znode has when the items of a stage run. */
  aclAt(path: string, { acl }: SeenZnode, stage: number): readonly Acl[] | null {
    const planned = this.newAcls.size === 0 ? undefined : this.newAcls.get(path);
    return planned !== undefined && planned.stage <= stage ? planned.acl : acl;
  }

  /** Saves reading the znode again. */
  noteExisting(path: string, { stat, acl }: SeenZnode): void {
    if (!this.read.has(path))
      this.read.set(path, { is: 'existing', stat, acl, children: stat?.numChildren ?? 0 });
  }

  noteCreate(path: string, acl: readonly AclEntry[]): void {
    this.created.set(path, acl);
    if (this.last?.path === path) this.last = null;
  }

  noteAcl(path: string, acl: readonly AclEntry[], stage: number): void {
    this.newAcls.set(path, { acl: aclOf(acl), stage });
  }

  /** Announces an ACL that a later item sets, for the znodes that the plan creates below it. */
  expectAcl({ op, path, args: { acl = [] } }: NewItem): void {
    if (op === 'acl' && !this.newAcls.has(path)) this.noteAcl(path, acl, Infinity);
  }

  /** Frees the memory of a new znode that gets no more children. */
  close(path: string): void {
    this.created.delete(path);
  }

  private async find(path: string): Promise<ParentState> {
    const above = path === '/' ? undefined : this.known(parentPath(path));
    const [node = null] =
      above === undefined || above.is === 'existing'
        ? await readZnodes(this.tree, [path], { acl: true, kinds: true })
        : [];
    if (node === null) this.read.set(path, missing());
    else this.noteExisting(path, node);
    return this.read.get(path)!;
  }
}
