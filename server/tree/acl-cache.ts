import { openAcl, type Acl, type RequestedAcl } from '@/lib/protocol/data';

/**
 * Stores each distinct ACL once, under an id that nodes refer to (Apache's ReferenceCountedACLCache). The open ACL has
 * the id −1 and is not in the table. Ids only grow, so a comparison shows whether an ACL is newer than a snapshot's
 * table.
 */
export const openAclId = -1;

/** Allows only the super user. Used for znodes whose ACL is not known yet. */
export const closedAcl: readonly Acl[] = [{ perms: 0, scheme: 'world', id: 'anyone' }];
/** No real ACL has this key, so a client's ACL is never mistaken for the unknown one. */
const unknownKey = 'unknown';

interface Entry {
  readonly acl: readonly Acl[];
  readonly key: string;
  refs: number;
}

function keyOf(acl: readonly Acl[]): string {
  return JSON.stringify(acl.map((entry) => [entry.perms, entry.scheme, entry.id]));
}

export function isOpenAcl(acl: readonly RequestedAcl[]): acl is readonly Acl[] {
  if (acl === openAcl) return true;
  const first = acl[0];
  return acl.length === 1 && first!.perms === 31 && first!.scheme === 'world' && first!.id === 'anyone';
}

export class AclCache {
  private readonly byId = new Map<number, Entry>();
  private readonly idOf = new Map<string, number>();
  private last = 0;
  /** The id of the placeholder for ACLs that a snapshot refers to but lacks, or 0 if there is none. */
  private unknownId = 0;

  get lastId(): number {
    return this.last;
  }

  /** Returns the id of an ACL, and increments its reference count. */
  retain(acl: readonly Acl[]): number {
    if (isOpenAcl(acl)) return openAclId;
    const key = keyOf(acl);
    const known = this.idOf.get(key);
    if (known !== undefined) {
      this.byId.get(known)!.refs += 1;
      return known;
    }
    this.last += 1;
    this.byId.set(this.last, { acl, key, refs: 1 });
    this.idOf.set(key, this.last);
    return this.last;
  }

  /** Decrements the reference count, and removes an unused ACL. */
  release(aclId: number): void {
    if (aclId === openAclId) return;
    const entry = this.byId.get(aclId);
    if (entry === undefined) return;
    entry.refs -= 1;
    if (entry.refs > 0) return;
    this.byId.delete(aclId);
    // In another server's file, two ids may refer to one ACL. Remove the key only if it maps to this id.
    if (this.idOf.get(entry.key) === aclId) this.idOf.delete(entry.key);
  }

  /**
   * Adds a reference from a snapshot's node, and returns the id to store. Apache writes the table before the nodes, so
   * a node may refer to a newer ACL. Replay of the log sets that ACL again, and until then the node is inaccessible.
   */
  retainId(aclId: number): number {
    if (aclId === openAclId) return aclId;
    const entry = this.byId.get(aclId);
    if (entry === undefined) return this.retainUnknown();
    entry.refs += 1;
    return aclId;
  }

  private retainUnknown(): number {
    const entry = this.byId.get(this.unknownId);
    if (entry === undefined) {
      this.unknownId = this.last += 1;
      this.byId.set(this.unknownId, { acl: closedAcl, key: unknownKey, refs: 1 });
    } else {
      entry.refs += 1;
    }
    return this.unknownId;
  }

  /** The number of nodes whose ACL is still unknown. */
  get unknownCount(): number {
    return this.byId.get(this.unknownId)?.refs ?? 0;
  }

  get(aclId: number): readonly Acl[] {
    if (aclId === openAclId) return openAcl;
    return this.byId.get(aclId)!.acl;
  }

  /** Adds an entry of a snapshot's table. Its references are counted as the nodes are read. */
  restore(aclId: number, acl: readonly Acl[]): void {
    const key = keyOf(acl);
    this.byId.set(aclId, { acl, key, refs: 0 });
    if (!this.idOf.has(key)) this.idOf.set(key, aclId);
    if (aclId > this.last) this.last = aclId;
  }

  /** Removes the ACLs without references after a restore. */
  dropUnused(): void {
    for (const [aclId, entry] of this.byId) {
      if (entry.refs > 0) continue;
      this.byId.delete(aclId);
      if (this.idOf.get(entry.key) === aclId) this.idOf.delete(entry.key);
    }
  }

  entries(): { aclId: bigint; acl: readonly Acl[] }[] {
    return [...this.byId].map(([aclId, entry]) => ({ aclId: BigInt(aclId), acl: entry.acl }));
  }
}
