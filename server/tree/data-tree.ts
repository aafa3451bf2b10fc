import { errorCodes } from '@/lib/protocol/errors';
import { permissions, type Acl } from '@/lib/protocol/data';
import { checkAllOpsHandled, ops } from '@/lib/protocol/ops';
import { eventTypes } from '@/lib/protocol/proto';
import { AclCache, openAclId } from './acl-cache';
import { compareHalves, highHalf, highInt, lowHalf } from '@/lib/base/ints';
import { descendantsSince, forEachDescendant } from './descendants';
import { column, NodeStore, noSlot, rootSlot } from './node-store';
import { ownerKind, type ExtendedTypes, type OwnerKind } from '@/lib/protocol/owners';
import { Quotas, quotaOwner } from './quota';
import { isBelowSystem, nodeCrc, TreeDigest, type PathEncoder } from './tree-digest';
import { ownerOf, type Txn } from './txn';
import { WatchTable } from './watch-manager';
import { emptyValue } from './value-store';

/**
 * The replicated state: znodes and their ACLs, plus the watches of this server's clients (Apache's DataTree). It
 * changes only through `apply`, in zxid order, with the same result on every server. A transaction that cannot be
 * applied (the node is missing or exists, as happens on replay over a fuzzy snapshot) returns a code and changes what
 * Apache would change. Watches fire while a transaction is applied, before anyone can see the new state.
 */

export const specialPaths = {
  zookeeper: '/zookeeper',
  quota: '/zookeeper/quota',
  config: '/zookeeper/config',
} as const;

const configAcl: readonly Acl[] = [{ perms: permissions.READ, scheme: 'world', id: 'anyone' }];

export class DataTree {
  readonly nodes: NodeStore;
  acls = new AclCache();
  readonly dataWatches = new WatchTable();
  readonly childWatches = new WatchTable();
  readonly digest = new TreeDigest();
  /** The charset of paths in the digest. Null means UTF-8. */
  pathEncoder: PathEncoder | null = null;
  readonly quotas: Quotas;
  readonly containers = new Set<string>();
  readonly ttls = new Set<string>();
  private readonly ephemeralsOf = new Map<bigint, Set<string>>();
  private ephemeralTotal = 0;

  /** The zxid of the last applied transaction, including failed ones, and its two halves. */
  lastZxid = 0n;
  lastZxidHigh = 0;
  lastZxidLow = 0;

  constructor(
    readonly digestEnabled = true,
    readonly extendedTypes: ExtendedTypes = 'off',
    /** See `NodeStore`. */
    hashSeed = 0,
  ) {
    this.nodes = new NodeStore(hashSeed);
    this.quotas = new Quotas(this.nodes);
    this.startRoot();
    this.addReserved();
  }

  private startRoot(): void {
    this.nodes.set(rootSlot, column.aclId, openAclId);
    this.recountCrc(rootSlot);
  }

  /** Adds the reserved nodes that are missing: all in an empty tree, and some in a tree from an older ZooKeeper. */
  addReserved(): void {
    for (const path of Object.values(specialPaths)) {
      if (this.nodes.find(path) !== noSlot) continue;
      const slot = this.nodes.add(path, this.nodes.findParent(path));
      this.nodes.set(slot, column.aclId, openAclId);
      this.nodes.setData(slot, emptyValue);
      if (path === specialPaths.config) {
        this.nodes.set(slot, column.aversion, -1);
        this.nodes.set(slot, column.aclId, this.acls.retain(configAcl));
      }
      this.recountCrc(slot);
    }
  }

  /** Writes a config to its node without a transaction, as members do at startup. */
  publishConfig(text: string, version: bigint, timeMs: number): void {
    const slot = this.nodes.find(specialPaths.config);
    if (slot === noSlot) return;
    this.nodes.setData(slot, Buffer.from(text, 'utf8'));
    this.nodes.set(slot, column.version, -1);
    this.nodes.set(slot, column.mzxid, highHalf(version));
    this.nodes.set(slot, column.mzxid + 1, lowHalf(version));
    this.nodes.set(slot, column.mtime, highInt(timeMs));
    this.nodes.set(slot, column.mtime + 1, timeMs | 0);
  }

  /** Resets to an empty root, without the reserved nodes. Watches are kept. */
  clear(): void {
    this.nodes.clear();
    this.acls = new AclCache();
    this.digest.clear();
    this.pathEncoder = null;
    this.quotas.clear();
    this.containers.clear();
    this.ttls.clear();
    this.ephemeralsOf.clear();
    this.ephemeralTotal = 0;
    this.startRoot();
  }

  setLastZxid(zxid: bigint): void {
    this.lastZxid = zxid;
    this.lastZxidHigh = highHalf(zxid);
    this.lastZxidLow = lowHalf(zxid);
  }

  get ephemeralsCount(): number {
    return this.ephemeralTotal;
  }

  /** Returns the paths of a session's ephemerals. The set is live and must not be modified. */
  ephemerals(sessionId: bigint): ReadonlySet<string> {
    return this.ephemeralsOf.get(sessionId) ?? noPaths;
  }

  ephemeralOwners(): ReadonlyMap<bigint, ReadonlySet<string>> {
    return this.ephemeralsOf;
  }

  acl(slot: number): readonly Acl[] {
    return this.acls.get(this.nodes.get(slot, column.aclId));
  }

  /** Records a transaction as the last one. Call this before applying it, so that its effects carry its zxid. */
  setLast(txn: Txn): void {
    this.lastZxid = txn.zxid;
    this.lastZxidHigh = txn.zxidHigh;
    this.lastZxidLow = txn.zxidLow;
  }

  /**
   * Applies the operations of a multi in order, or none if one is an error. `onApplied` is called after each operation,
   * before the next one changes the tree.
   */
  applyParts(multi: Txn, onApplied: ((part: Txn) => void) | null): number {
    const failed = multi.txns.find((part) => part.type === ops.error.code);
    if (failed !== undefined) return failed.err;
    for (const part of multi.txns) {
      this.apply(part);
      onApplied?.(part);
    }
    return 0;
  }

  /** Applies a single transaction, or one operation of a multi, and returns its code. */
  apply(txn: Txn): number {
    const { type } = txn;
    switch (type) {
      case ops.create.code:
      case ops.create2.code:
      case ops.createContainer.code:
      case ops.createTTL.code:
        return this.create(txn);
      case ops.delete.code:
      case ops.deleteContainer.code:
        return this.delete(txn);
      case ops.setData.code:
      case ops.reconfig.code:
        return this.setData(txn);
      case ops.setACL.code:
        return this.setAcl(txn);
      case ops.closeSession.code:
        return this.closeSession(txn);
      case ops.error.code:
        return txn.err;
      case ops.check.code:
      case ops.createSession.code:
      case ops.multi.code:
        return 0;
      default:
        checkAllOpsHandled(type);
        return 0;
    }
  }

  private create(txn: Txn): number {
    const { path } = txn;
    const known = txn.prepared ? txn.parentSlot : noSlot;
    const parent = known === noSlot ? this.nodes.findParent(path) : known;
    if (parent === noSlot) return errorCodes.NONODE;
    this.countChildCreate(parent, txn);
    const existing = txn.prepared ? noSlot : this.nodes.find(path);
    if (existing !== noSlot) {
      // On replay, the snapshot may have the node without its ACL.
      this.replaceAcl(existing, txn.acl);
      return errorCodes.NODEEXISTS;
    }
    const slot = this.nodes.add(path, parent);
    const row = this.nodes.row(slot);
    const base = this.nodes.base(slot);
    const timeHigh = highInt(txn.timeMs);
    const timeLow = txn.timeMs | 0;
    row[base + column.czxid] = row[base + column.mzxid] = row[base + column.pzxid] = txn.zxidHigh;
    row[base + column.czxid + 1] = row[base + column.mzxid + 1] = row[base + column.pzxid + 1] = txn.zxidLow;
    row[base + column.ctime] = row[base + column.mtime] = timeHigh;
    row[base + column.ctime + 1] = row[base + column.mtime + 1] = timeLow;
    row[base + column.aclId] = this.acls.retain(txn.acl);
    this.nodes.setData(slot, txn.data);
    this.setOwner(slot, txn);
    this.putCrc(slot, txn, txn.data);
    if (!this.quotas.none) this.quotas.account(path, 1, txn.data?.length ?? 0);
    this.noteQuotaNode(path);
    this.dataWatches.trigger(path, eventTypes.NodeCreated, txn.acl, txn);
    this.childrenChanged(parent, txn);
    return 0;
  }

  /** Counts a create in the parent, even if the node already exists, as it can on replay over a fuzzy snapshot. */
  private countChildCreate(parent: number, txn: Txn): void {
    const row = this.nodes.row(parent);
    const base = this.nodes.base(parent);
    const counted = row[base + column.cversion]!;
    const cversion = txn.parentCVersion === -1 ? (counted + 1) | 0 : txn.parentCVersion;
    if (cversion <= counted) return;
    this.nodes.willChange(parent);
    row[base + column.cversion] = cversion;
    row[base + column.pzxid] = txn.zxidHigh;
    row[base + column.pzxid + 1] = txn.zxidLow;
    this.putParentCrc(parent, txn);
  }

  private setOwner(slot: number, txn: Txn): void {
    const owner = ownerOf(txn);
    if (owner === 0n) return;
    this.nodes.set(slot, column.ephemeralOwner, highHalf(owner));
    this.nodes.set(slot, column.ephemeralOwner + 1, lowHalf(owner));
    this.indexOwner(slot);
  }

  indexOwner(slot: number): void {
    const path = this.nodes.path(slot);
    switch (this.kind(slot)) {
      case 'container':
        this.containers.add(path);
        return;
      case 'ttl':
        this.ttls.add(path);
        return;
      case 'session': {
        const owner = this.nodes.getLong(slot, column.ephemeralOwner);
        const paths = this.ephemeralsOf.get(owner);
        if (paths === undefined) this.ephemeralsOf.set(owner, new Set([path]));
        else paths.add(path);
        this.ephemeralTotal += 1;
      }
    }
  }

  kind(slot: number): OwnerKind {
    return this.kindOf(
      this.nodes.get(slot, column.ephemeralOwner),
      this.nodes.get(slot, column.ephemeralOwner + 1),
    );
  }

  /** Interprets an owner field, given as two halves, with this server's settings. */
  kindOf(high: number, low: number): OwnerKind {
    return ownerKind(high, low, this.extendedTypes);
  }

  private dropOwner(slot: number): void {
    const kind = this.kind(slot);
    if (kind === 'none') return;
    const path = this.nodes.path(slot);
    if (kind === 'container') this.containers.delete(path);
    if (kind === 'ttl') this.ttls.delete(path);
    if (kind !== 'session') return;
    const owner = this.nodes.getLong(slot, column.ephemeralOwner);
    const paths = this.ephemeralsOf.get(owner);
    if (paths === undefined || !paths.delete(path)) return;
    this.ephemeralTotal -= 1;
    if (paths.size === 0) this.ephemeralsOf.delete(owner);
  }

  private delete(txn: Txn): number {
    const { path } = txn;
    const slot = txn.prepared && txn.slot !== noSlot ? txn.slot : this.nodes.find(path);
    if (slot === noSlot || slot === rootSlot) return this.deleteMissing(txn);
    if (this.nodes.get(slot, column.numChildren) > 0) {
      // Apache's snapshots can have znodes that were created after this delete. Replay creates them again.
      const later = descendantsSince(this.nodes, slot, txn.zxid);
      // Only a damaged log can cause this. The delete would orphan the children.
      if (later === null) return errorCodes.NOTEMPTY;
      for (const below of later) this.deleteAsPartOf(below, txn);
    }
    const parent = this.nodes.get(slot, column.parent);
    const dataLength = Math.max(this.nodes.get(slot, column.dataLength), 0);
    const acl = this.acl(slot);
    this.nodes.willChange(slot);
    this.dropOwner(slot);
    this.acls.release(this.nodes.get(slot, column.aclId));
    this.digest.remove(this.nodes.get(slot, column.crc));
    this.nodes.remove(slot);
    this.countChildDelete(parent, txn);
    if (!this.quotas.none) this.quotas.account(path, -1, -dataLength);
    const limited = quotaOwner(path, 'limits');
    if (limited !== null) this.quotas.unregister(limited);
    const notified = this.dataWatches.trigger(path, eventTypes.NodeDeleted, acl, txn);
    this.childWatches.trigger(path, eventTypes.NodeDeleted, acl, txn, notified);
    this.childrenChanged(parent, txn);
    return 0;
  }

  private childrenChanged(parent: number, txn: Txn): void {
    const path = this.nodes.path(parent) || '/';
    this.childWatches.trigger(path, eventTypes.NodeChildrenChanged, this.acl(parent), txn);
  }

  /** Replays the delete of a node that the snapshot lacks. The parent may be older, and still needs the update. */
  private deleteMissing(txn: Txn): number {
    const parent = this.nodes.findParent(txn.path);
    if (parent !== noSlot) this.countChildDelete(parent, txn);
    return errorCodes.NONODE;
  }

  private countChildDelete(parent: number, txn: Txn): void {
    const row = this.nodes.row(parent);
    const base = this.nodes.base(parent) + column.pzxid;
    if (compareHalves(txn.zxidHigh, txn.zxidLow, row[base]!, row[base + 1]!) <= 0) return;
    this.nodes.willChange(parent);
    row[base] = txn.zxidHigh;
    row[base + 1] = txn.zxidLow;
    this.putParentCrc(parent, txn);
  }

  private setData(txn: Txn): number {
    const { path } = txn;
    const slot = txn.prepared && txn.slot !== noSlot ? txn.slot : this.nodes.find(path);
    txn.slot = slot;
    if (slot === noSlot) return errorCodes.NONODE;
    const row = this.nodes.row(slot);
    const base = this.nodes.base(slot);
    const lengthBefore = Math.max(row[base + column.dataLength]!, 0);
    this.nodes.setData(slot, txn.data);
    row[base + column.version] = txn.version;
    row[base + column.mzxid] = txn.zxidHigh;
    row[base + column.mzxid + 1] = txn.zxidLow;
    row[base + column.mtime] = highInt(txn.timeMs);
    row[base + column.mtime + 1] = txn.timeMs | 0;
    this.putCrc(slot, txn, txn.data);
    if (!this.quotas.none) this.quotas.account(path, 0, (txn.data?.length ?? 0) - lengthBefore);
    this.dataWatches.trigger(path, eventTypes.NodeDataChanged, this.acl(slot), txn);
    return 0;
  }

  private setAcl(txn: Txn): number {
    const slot = this.nodes.find(txn.path);
    if (slot === noSlot) return errorCodes.NONODE;
    this.replaceAcl(slot, txn.acl);
    this.nodes.set(slot, column.aversion, txn.version);
    this.putCrc(slot, txn);
    return 0;
  }

  private replaceAcl(slot: number, acl: readonly Acl[]): void {
    this.nodes.willChange(slot);
    this.acls.release(this.nodes.get(slot, column.aclId));
    this.nodes.set(slot, column.aclId, this.acls.retain(acl));
  }

  /** Deletes the ephemerals that the txn lists, and all others of the session, because older logs list none. */
  private closeSession(txn: Txn): number {
    for (const path of txn.paths ?? []) this.deleteAsPartOf(path, txn);
    for (const path of [...this.ephemerals(txn.clientId)]) this.deleteAsPartOf(path, txn);
    return 0;
  }

  private deleteAsPartOf(path: string, txn: Txn): void {
    const part = txn.part(ops.delete.code);
    part.path = path;
    this.delete(part);
  }

  /** Deletes the ephemerals of sessions that are not `alive`. This runs after a restore, without a transaction. */
  dropOrphans(alive: (sessionId: bigint) => boolean, asOf: Txn): number {
    const orphans = [...this.ephemeralsOf]
      .filter(([owner]) => !alive(owner))
      .flatMap(([, paths]) => [...paths]);
    for (const path of orphans) this.deleteAsPartOf(path, asOf);
    return orphans.length;
  }

  /** Adds a node from a snapshot to the owner indexes and the quotas. */
  adopt(slot: number): void {
    const path = this.nodes.path(slot);
    this.indexOwner(slot);
    const limited = isBelowSystem(path) ? quotaOwner(path, 'limits') : null;
    if (limited !== null) this.quotas.register(limited);
  }

  /** Quota nodes are ordinary nodes. Creating them starts the accounting. */
  private noteQuotaNode(path: string): void {
    if (!path.startsWith('/zookeeper/quota/')) return;
    const limited = quotaOwner(path, 'limits');
    if (limited !== null) this.quotas.register(limited);
    const counted = quotaOwner(path, 'stats');
    if (counted !== null) this.quotas.recount(counted);
  }

  private putCrc(slot: number, txn: Txn, data?: Buffer | null): void {
    if (txn.prepared) this.replaceCrc(slot, txn.nodeCrc);
    else this.recountCrc(slot, data);
  }

  private putParentCrc(slot: number, txn: Txn): void {
    if (txn.prepared) this.replaceCrc(slot, txn.parentCrc);
    else this.recountCrc(slot);
  }

  replaceCrc(slot: number, crc: number): void {
    this.digest.remove(this.nodes.get(slot, column.crc));
    this.digest.add(crc);
    this.nodes.set(slot, column.crc, crc);
  }

  /** Passing the znode's value as `known` saves creating a view of it. */
  recountCrc(slot: number, known?: Buffer | null): void {
    if (!this.digestEnabled) return;
    const { nodes, pathEncoder } = this;
    const data = known ?? nodes.data(slot);
    const crc = nodeCrc(nodes.path(slot), data, nodes.row(slot), nodes.base(slot), pathEncoder);
    this.replaceCrc(slot, crc);
  }

  /** Counts the znodes below `path`. As in Apache, the count for "" (the root's other name) includes the root. */
  countDescendants(path: string): number {
    if (path === '/' || path === '') return this.nodes.size - (path === '/' ? 2 : 1);
    const top = this.nodes.find(path);
    if (top === noSlot) return 0;
    let count = 0;
    forEachDescendant(this.nodes, top, () => (count += 1));
    return count;
  }
}

const noPaths: ReadonlySet<string> = new Set();
