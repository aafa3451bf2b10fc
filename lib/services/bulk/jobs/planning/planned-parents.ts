import type { AclEntry } from '@/lib/api/common';
import { ParentCounters } from '@/lib/data/subtree/counter-plan';
import { aclOf } from '@/lib/protocol/acl';
import { isOpenToRestores } from '@/lib/services/core/acls/temporary-acl';
import type { NewItem } from '../items/item';

/** Collects what the creates of a plan mean for their parents, until `finishCreates` turns it into steps. Pure. */
export class PlannedParents {
  /** All creates since the last `finishCreates` are in this cluster. */
  cluster: string | null = null;
  readonly counters = new ParentCounters();
  /** The new znodes whose ACLs may keep the console out, with the numbers of their items. */
  readonly restricted = new Map<string, { readonly seq: number; readonly acl: readonly AclEntry[] }>();

  /** `seq` is null if the znode already exists. */
  noteCreate({ cluster, path, args: { acl, kind }, counter = 0 }: NewItem, seq: number | null): void {
    this.noteCounter(cluster, path, counter);
    this.counters.noteChild(path, seq !== null);
    if (kind?.kind === 'container') this.counters.noteContainer(path);
    if (seq !== null && acl !== undefined && !isOpenToRestores(aclOf(acl)))
      this.restricted.set(path, { seq, acl });
  }

  /** Records the counter that a znode has in the source. */
  noteCounter(cluster: string, path: string, counter: number): void {
    this.cluster = cluster;
    this.counters.noteSource(path, counter);
  }

  /** Call this after a znode's last child, to save memory. */
  close(path: string): void {
    const hasChildren = (this.counters.get(path)?.created ?? 0) > 0;
    if ((this.restricted.has(path) && hasChildren) || this.counters.isBehind(path)) return;
    this.counters.forget(path);
    this.restricted.delete(path);
  }
}
