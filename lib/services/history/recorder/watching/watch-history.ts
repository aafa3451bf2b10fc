import 'server-only';
import { chmodSync, existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { dayMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { retentionNow, settledTime } from '@/lib/config/retention-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { closeSpans } from '@/lib/data/history/closed-spans';
import { HistoryWriter, type HistoryBounds } from '@/lib/data/history/writer';
import { ancestorPaths } from '@/lib/protocol/path';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { memoryValuesOf } from '@/lib/services/core/journal/recorded-history';
import { limitsOf } from '../retention';
import { withAuthorSessions } from './authors';
import { KnownTree, knownTreeName } from './known-tree';
import type { Roots } from './roots';

/** Writes what watches have found to the history, and keeps the known tree at the same position. */

const storedRoots = z.array(
  z.object({
    path: z.string(),
    /** Null for a whole subtree. */
    depth: z.int().nullable(),
    isUnlimited: z.boolean(),
    isComplete: z.boolean(),
    hidden: z.array(z.string()),
  }),
);

export interface WriteProgress {
  /** Everything before this time is in the drafts or the history. */
  readonly completeMs: number;
  /** No change up to this transaction waits to be read. Null if some do. */
  readonly quietZxid: bigint | null;
}

/** Marks a history that only users' watches have written. That of a stopped recorder does not expire. */
export const watchesMarkName = 'watches';

const draftsMax = 4_096;

/** A comparison finds deletions last. A provider that restarted in a gap would then seem to have joined, and then left. */
export function withDeletionsFirst(drafts: readonly ChangeDraft[]): readonly ChangeDraft[] {
  const sinceMs = drafts.findLast(({ kind, path }) => kind === 'gap' && path === '/')?.sinceMs;
  const first = drafts.findIndex((draft) => draft.sinceMs === sinceMs);
  if (first < 0) return drafts;
  const ordered = drafts.slice(0, first);
  const rest: ChangeDraft[] = [];
  const changed = new Set<string>();
  for (const draft of drafts.slice(first)) {
    // A deletion must stay after every change of the znode and its descendants.
    if (draft.kind === 'delete' && draft.sinceMs === sinceMs && !changed.has(draft.path)) {
      ordered.push(draft);
      continue;
    }
    rest.push(draft);
    if (draft.kind !== 'gap') for (const one of [...ancestorPaths(draft.path), draft.path]) changed.add(one);
  }
  return [...ordered, ...rest];
}

export class WatchHistory {
  readonly writer: HistoryWriter;
  readonly known: KnownTree;
  newestZxid: bigint;
  private drafts: ChangeDraft[] = [];
  private readonly isInMemory: boolean;
  private isClosed = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly folder: string,
    private readonly roots: Roots,
  ) {
    const { bounds } = this;
    this.isInMemory = cluster.history.recorder === false;
    this.writer = new HistoryWriter(path.join(folder, 'changes'), bounds, () => clock.now(), settledTime);
    // The known tree has values that ACLs protect.
    chmodSync(folder, 0o700);
    this.known = new KnownTree(path.join(folder, knownTreeName), this.isInMemory);
    this.newestZxid = this.writer.position ?? 0n;
    if (this.isContinuous) this.restoreRoots();
  }

  private get isRecorder(): boolean {
    return this.roots.all.some(({ isUnlimited }) => isUnlimited);
  }

  /** A user's watch must not cost an operator the history of a stopped recorder. */
  private get bounds(): HistoryBounds {
    const { bounds } = limitsOf(this.cluster);
    const expires = this.isRecorder || existsSync(path.join(this.folder, watchesMarkName));
    return expires ? bounds : { ...bounds, days: Infinity };
  }

  /** Whether the known tree is the state at the end of the history. */
  get isContinuous(): boolean {
    return this.known.position !== null && this.known.position === this.writer.position;
  }

  /** Earlier releases watched only the recorder's subtrees, and the earliest did not store which. */
  private restoreRoots(): void {
    const text = this.known.state('roots');
    const earlier =
      this.writer.watched ?? this.roots.all.flatMap((one) => (one.isUnlimited ? this.full(one) : []));
    const stored =
      text === null
        ? earlier.map((one) => ({ path: one, depth: null, isUnlimited: true, isComplete: true, hidden: [] }))
        : parseStored(storedRoots, text, 'list of watched subtrees');
    for (const { path: full, depth, isUnlimited, isComplete, hidden } of stored) {
      const own = belowChroot(this.cluster, full);
      const root =
        own === null ? undefined : this.roots.find({ path: own, depth: depth ?? Infinity, isUnlimited });
      if (root === undefined) continue;
      root.isLoaded = true;
      root.isComplete = isComplete;
      for (const one of hidden) root.hidden.add(one);
    }
    if (this.writer.watched === null) this.writer.setWatched(earlier, 0);
  }

  private full(root: { readonly path: string }): string {
    return fromChroot(this.cluster, root.path);
  }

  private rootsText(): string {
    const loaded = this.roots.all.filter(({ isLoaded }) => isLoaded);
    const stored: z.input<typeof storedRoots> = loaded.map((root) => ({
      path: this.full(root),
      depth: Number.isFinite(root.depth) ? root.depth : null,
      isUnlimited: root.isUnlimited,
      isComplete: root.isComplete,
      hidden: [...root.hidden],
    }));
    return JSON.stringify(stored);
  }

  /** The tree of a recorder that followed the leader is stale from now on, but a recovery may still need it. */
  takeOver(): void {
    const { folder, cluster, isRecorder } = this;
    // A user's watch must not cost an operator a restorable span.
    closeSpans(path.join(folder, 'tree'), isRecorder ? retentionNow() - cluster.history.days * dayMs : 0);
    rmSync(path.join(folder, 'before'), { recursive: true, force: true });
    this.writer.setWatched(this.completeSubtrees(), clock.now());
  }

  private completeSubtrees(): string[] {
    const complete = this.roots.all.filter(({ isComplete, depth }) => isComplete && depth > 1);
    return [...new Set(complete.map((root) => this.full(root)))].sort();
  }

  /** The past can be shown only for the subtrees that are complete. */
  noteCoverage(): void {
    const subtrees = this.completeSubtrees();
    if (this.writer.watched?.toSorted().join('\n') !== subtrees.join('\n'))
      this.writer.setWatched(subtrees, clock.now());
  }

  add(changes: readonly ChangeDraft[]): void {
    for (const change of changes) this.drafts.push(change);
  }

  /** `before` is null if the net changes of the gap have been added. */
  addGap(root: string | null, sinceMs: number, before: null | undefined, missed = 0): void {
    const where = root === null ? '/' : this.full({ path: root });
    const facts = { path: where, atMs: clock.now(), sinceMs, zxid: 0n, session: 0n, thinned: missed };
    this.drafts.push({ kind: 'gap', ...facts, before, after: null });
  }

  get hasManyDrafts(): boolean {
    return this.drafts.length >= draftsMax;
  }

  noteZxid(zxid: bigint): void {
    if (zxid > this.newestZxid) this.newestZxid = zxid;
  }

  /** Calls must not overlap, because the history must be in the order of the changes. Returns the number of changes. */
  async write({ completeMs, quietZxid }: WriteProgress, asksMembers: boolean): Promise<number> {
    const drafts = withDeletionsFirst(this.drafts.splice(0));
    this.noteCoverage();
    const commit = this.known.prepare({
      roots: this.rootsText(),
      ...(quietZxid !== null && { quiet: String(quietZxid) }),
    });
    const changes =
      drafts.length === 0 ? drafts : await withAuthorSessions(this.cluster, drafts, asksMembers);
    if (this.isClosed) return 0;
    for (const change of changes) {
      this.writer.add(this.isInMemory ? memoryValuesOf(this.cluster).withhold(change) : change);
      this.noteZxid(change.zxid);
    }
    if (this.newestZxid === 0n) return 0;
    this.writer.flush(this.newestZxid, completeMs);
    commit(this.newestZxid);
    return changes.length;
  }

  /** A znode with a later zxid may have had changes that the history lacks. */
  get quietZxid(): bigint {
    return BigInt(this.known.state('quiet') ?? this.writer.position ?? 0n);
  }

  /** Returns the time to which the history was set back, if the clock had been ahead. */
  tidy(): number | null {
    const jumpedMs = this.writer.returnToPresent();
    this.writer.bounds = this.bounds;
    this.writer.tidy();
    return jumpedMs;
  }

  close(): void {
    this.isClosed = true;
    this.known.close();
    this.writer.close();
  }
}
