import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import type { SessionTracker } from '@/server/session/session-tracker';
import { DataTree } from '@/server/tree/data-tree';
import { looksLikeTtl, type ExtendedTypes } from '@/lib/protocol/owners';
import { highHalf, joinHalves } from '@/lib/base/ints';
import { adoptPathCharset } from '@/server/tree/path-charsets';
import { TreeRestore, TreeWalk } from '@/server/tree/tree-snapshot';
import { readTxn, Txn } from '@/server/tree/txn';

/** Greater than every zxid, so no digest is compared until recovery ends. */
const never = 1n << 63n;

/** The number of digests to keep. One is logged for every 128 zxids. */
const digestLogMax = 1024;
const digestLogMask = 128 - 1;

/**
 * The tree and the session table (Apache's ZKDatabase): the state that transactions change, snapshots store and logs
 * rebuild. Implements Snapshotable and Replayable of server/storage/contract.
 */
export class Database {
  readonly tree: DataTree;
  /** Past digests, oldest first. */
  readonly digestLog: { readonly zxid: bigint; readonly treeDigest: bigint }[] = [];
  /** Called if the tree's digest differs from the one in a transaction or snapshot. */
  onDigestMismatch: (zxid: bigint) => void = () => {};
  /** The zxid of the snapshot's digest. Digests of earlier replayed transactions cannot be compared. */
  private comparableFrom = 0n;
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
    if (txn.zxid < this.comparableFrom) return;
    if (digest.lowHalf === txn.digestLow && digest.highHalf === txn.digestHigh) this.isMismatched = false;
    else if (!this.hasDigest(joinHalves(txn.digestHigh, txn.digestLow))) this.onDigestMismatch(txn.zxid);
    if ((txn.zxidLow & digestLogMask) !== 0) return;
    this.digestLog.push({ zxid: txn.zxid, treeDigest: digest.value });
    if (this.digestLog.length > digestLogMax) this.digestLog.shift();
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
    return drift !== 0n && txn.zxid < this.comparableFrom ? null : drift;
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
    // A follower's snapshot can be ahead of its log. Its tree is then fuzzy until the leader has sent the rest.
    if (this.comparableFrom === never) this.markExact();
  }

  /** Declares that the tree is no longer fuzzy (it has no effects of later transactions), so digests can be compared. */
  markExact(): void {
    this.comparableFrom = 0n;
  }

  beginSnapshot() {
    const { tree } = this;
    const walk = new TreeWalk(tree);
    return {
      zxid: tree.lastZxid,
      sessions: [...this.sessions.all()].map(({ sessionId, timeoutMs }) => ({ sessionId, timeoutMs })),
      acls: [...tree.acls.entries(), walk.laterAcl],
      writeNodes: (writer: JuteWriter, nodesMax: number) => walk.write(writer, nodesMax),
      digest: () => ({ zxid: tree.lastZxid, treeDigest: tree.digest.value }),
    };
  }

  beginRestore() {
    const { tree, sessions } = this;
    tree.clear();
    sessions.clear();
    this.digestLog.length = 0;
    this.lastTxn = null;
    this.isMismatched = false;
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
        tree.acls.dropUnused();
        tree.addReserved();
        tree.quotas.recountAll();
        tree.setLastZxid(zxid);
        // The very first snapshot is not fuzzy, and has no digest.
        this.comparableFrom = expected?.zxid ?? (zxid === 0n ? 0n : never);
        const exact = this.digestEnabled && expected?.zxid === zxid;
        if (exact && !this.hasDigest(expected!.treeDigest)) this.onDigestMismatch(zxid);
        this.restoredDrift = exact ? BigInt.asIntN(64, tree.digest.value - expected!.treeDigest) : null;
      },
    };
  }
}
