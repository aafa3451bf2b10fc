import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import type { SessionTracker } from '@/server/session/session-tracker';
import { DataTree } from '@/server/tree/data-tree';
import { looksLikeTtl, type ExtendedTypes } from '@/lib/protocol/owners';
import { highHalf, joinHalves } from '@/lib/base/ints';
import { adoptPathCharset } from '@/server/tree/path-charsets';
import { newestIn, TreeRestore, TreeWalk } from '@/server/tree/tree-snapshot';
import { readTxn, Txn } from '@/server/tree/txn';

/** Mismatches that a fuzzy snapshot may explain. */
interface HeldMismatches {
  readonly zxids: bigint[];
  /** The digests of the last transaction and of the tree after it. */
  readonly expected: bigint;
  readonly actual: bigint;
}

/** The number of digests to keep. One is logged for every 128 zxids. */
const digestLogMax = 1024;
const digestLogMask = 128 - 1;

/**
 * The tree and the session table (Apache's ZKDatabase): the state that transactions change, snapshots store and logs
 * rebuild. Implements Snapshotable and Replayable of server/storage/contract.
 *
 * A restored tree may be fuzzy: it may have effects of later transactions. A leader's snapshot does not say up to which
 * zxid, and earlier releases stored it as if it were exact. So mismatches are held back after every restore. The first
 * matching digest proves that the tree is exact, and discards them. If `markExact` comes first, it reports them.
 */
export class Database {
  readonly tree: DataTree;
  /** Past digests, oldest first. */
  readonly digestLog: { readonly zxid: bigint; readonly treeDigest: bigint }[] = [];
  /** Called if the tree's digest differs from the one in a transaction or snapshot. */
  onDigestMismatch: (zxid: bigint) => void = () => {};
  /** The tree is fuzzy before this zxid, as the snapshot's digest or its Stats show. */
  private comparableFrom = 0n;
  /** Whether it is exact from then on. Deletes and changes of ACLs can be ahead without a trace in any Stat. */
  private exactness: 'unknown' | 'claimed' | 'certain' = 'certain';
  private held: HeldMismatches | null = null;
  /** The newest snapshot does not say where it becomes exact, so Apache's server would count mismatches on it. */
  private isSnapshotMisleading = false;
  /** The last transaction applied since the restore, or null if there is none. */
  private lastTxn: Txn | null = null;
  /** The `drift` against the snapshot's own digest. */
  private restoredDrift: bigint | null = null;
  /** The last comparison failed in every charset. The search is too slow to repeat for each transaction. */
  private isMismatched = false;

  constructor(
    readonly sessions: SessionTracker,
    private readonly digestEnabled: boolean,
    /** The monotonic clock, for the timers of new sessions. */
    private readonly nowMs: () => number,
    extendedTypes: ExtendedTypes = 'off',
    /** Random if clients choose the paths, so that they cannot predict hash collisions. */
    hashSeed = 0,
  ) {
    this.tree = new DataTree(digestEnabled, extendedTypes, hashSeed);
  }

  get lastApplied(): bigint {
    return this.tree.lastZxid;
  }

  /** Applies a transaction to the tree and the session table; returns its code. */
  apply(txn: Txn, onPart: ((part: Txn) => void) | null = null): number {
    const { tree } = this;
    tree.setLast(txn);
    this.lastTxn = txn;
    const code = txn.type === ops.multi.code ? tree.applyParts(txn, onPart) : tree.apply(txn);
    if (txn.type === ops.createSession.code) this.sessions.add(txn.clientId, txn.timeoutMs, this.nowMs());
    else if (txn.type === ops.closeSession.code) this.sessions.remove(txn.clientId);
    if (txn.hasDigest && this.digestEnabled) this.compare(txn);
    return code;
  }

  private compare(txn: Txn): void {
    const { digest } = this.tree;
    const isEqual = digest.lowHalf === txn.digestLow && digest.highHalf === txn.digestHigh;
    if (isEqual) this.matched();
    else if (!this.judgeDifference(txn.zxid, joinHalves(txn.digestHigh, txn.digestLow))) return;
    if ((txn.zxidLow & digestLogMask) !== 0) return;
    this.digestLog.push({ zxid: txn.zxid, treeDigest: digest.value });
    if (this.digestLog.length > digestLogMax) this.digestLog.shift();
  }

  private matched(): void {
    this.comparableFrom = 0n;
    this.exactness = 'certain';
    this.held = null;
    this.isMismatched = false;
  }

  /** Returns false if the difference may come from a fuzzy snapshot. */
  private judgeDifference(zxid: bigint, expected: bigint): boolean {
    if (zxid < this.comparableFrom) {
      this.isSnapshotMisleading ||= this.exactness === 'unknown';
      return false;
    }
    if (this.hasDigest(expected)) this.matched();
    else if (this.exactness === 'certain') this.onDigestMismatch(zxid);
    else {
      this.held = { zxids: this.held?.zxids ?? [], expected, actual: this.tree.digest.value };
      this.held.zxids.push(zxid);
      this.isSnapshotMisleading = true;
    }
    return this.held === null;
  }

  /** Whether the tree is exact, if its snapshot can be believed. */
  get isPastSnapshot(): boolean {
    return this.exactness !== 'unknown' && this.lastApplied >= this.comparableFrom;
  }

  get mayBeFuzzy(): boolean {
    return !this.isPastSnapshot || this.held !== null;
  }

  /** Whether the tree is exact by now, but the newest snapshot cannot show that. */
  get needsSnapshot(): boolean {
    return this.isSnapshotMisleading && !this.mayBeFuzzy;
  }

  /** Whether the tree has this digest. If it does only with paths in another charset, it adopts that charset. */
  hasDigest(expected: bigint): boolean {
    const { tree } = this;
    this.isMismatched =
      tree.digest.value !== expected && (this.isMismatched || !adoptPathCharset(tree, expected));
    return !this.isMismatched;
  }

  replay(payload: Buffer): void {
    this.apply(readTxn(payload));
  }

  /** See server/storage/contract: Replayable. */
  drift(): bigint | null {
    const txn = this.lastTxn;
    if (txn === null) return this.restoredDrift;
    if (!txn.hasDigest || !this.digestEnabled) return null;
    const drift = BigInt.asIntN(64, this.tree.digest.value - joinHalves(txn.digestHigh, txn.digestLow));
    return drift === 0n || this.isPastSnapshot ? drift : null;
  }

  /** Yields TTL znodes found while TTLs are disabled. They count as ephemerals of a session that does not exist. */
  *disabledTtls(): Iterable<string> {
    if (this.tree.extendedTypes !== 'off') return;
    for (const [owner, paths] of this.tree.ephemeralOwners()) {
      if (looksLikeTtl(highHalf(owner)) && this.sessions.get(owner) === undefined) yield* paths;
    }
  }

  /** Called after replay. Deletes the ephemerals of sessions that no longer exist, and starts the session timers. */
  recovered(): void {
    const { tree } = this;
    const asOf = new Txn(ops.closeSession.code, 0n, 0, tree.lastZxid, tree.lastZxidHigh, tree.lastZxidLow, 0);
    tree.dropOrphans((sessionId) => this.sessions.get(sessionId) !== undefined, asOf);
    this.sessions.restartTimers(this.nowMs());
  }

  /**
   * Declares that all committed transactions are applied, so every mismatch is real. The end of a member's log does not
   * show that, because its snapshot can be ahead of it.
   */
  markExact(): void {
    const { held } = this;
    this.exactness = 'certain';
    this.held = null;
    // Transactions without digests may have changed the tree since. The next digest then decides.
    if (held?.actual !== this.tree.digest.value) return;
    // No charset could match while the tree was fuzzy.
    this.isMismatched = false;
    if (!this.hasDigest(held.expected)) for (const zxid of held.zxids) this.onDigestMismatch(zxid);
  }

  beginSnapshot() {
    const { tree } = this;
    const walk = new TreeWalk(tree);
    return {
      zxid: tree.lastZxid,
      sessions: [...this.sessions.all()].map(({ sessionId, timeoutMs }) => ({ sessionId, timeoutMs })),
      acls: [...tree.acls.entries(), walk.laterAcl],
      writeNodes: (writer: JuteWriter, nodesMax: number) => walk.write(writer, nodesMax),
      digest: () => {
        this.isSnapshotMisleading = this.mayBeFuzzy;
        return this.mayBeFuzzy ? null : { zxid: tree.lastZxid, treeDigest: tree.digest.value };
      },
    };
  }

  beginRestore() {
    const { tree, sessions } = this;
    tree.clear();
    sessions.clear();
    this.digestLog.length = 0;
    this.lastTxn = this.held = null;
    this.isMismatched = this.isSnapshotMisleading = false;
    this.exactness = 'unknown';
    const nodes = new TreeRestore(tree);
    let expected: { readonly zxid: bigint; readonly treeDigest: bigint } | null = null;
    return {
      session: (sessionId: bigint, timeoutMs: number) =>
        void sessions.add(sessionId, timeoutMs, this.nowMs()),
      acl: (aclId: bigint, acl: readonly Acl[]) => tree.acls.restore(Number(aclId), acl),
      node: (path: string, reader: JuteReader) => nodes.node(path, reader),
      inBulk: nodes.inBulk.bind(nodes),
      digest: (zxid: bigint, treeDigest: bigint) => {
        expected = { zxid, treeDigest };
      },
      finish: (zxid: bigint) => {
        const newest = newestIn(tree).zxid;
        tree.acls.dropUnused();
        tree.addReserved();
        tree.quotas.recountAll();
        tree.setLastZxid(zxid);
        // The very first snapshot is not fuzzy, and has no digest.
        const claimed = expected?.zxid ?? (zxid === 0n ? 0n : -1n);
        const isCredible = claimed >= newest;
        this.exactness = isCredible ? 'claimed' : 'unknown';
        this.comparableFrom = isCredible ? claimed : newest;
        const exact = this.digestEnabled && isCredible && expected?.zxid === zxid;
        if (exact && !this.hasDigest(expected!.treeDigest)) this.onDigestMismatch(zxid);
        this.restoredDrift = exact ? BigInt.asIntN(64, tree.digest.value - expected!.treeDigest) : null;
      },
    };
  }
}
