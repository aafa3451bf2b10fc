import 'server-only';
import { chmodSync, rmSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { dayMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { retentionNow, settledTime } from '@/lib/config/retention-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { closeSpans } from '@/lib/data/history/closed-spans';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { HistoryWriter, type HistoryBounds } from '@/lib/data/history/writer';
import { knownTreeName } from '@/lib/data/history/watched-folder';
import { mayBeCredential } from '@/lib/lenses/secrets';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import {
  memoryValuesOf,
  recordedHistoryOf,
  watchesFolder,
} from '@/lib/services/core/journal/recorded-history';
import { isMaskedByUser } from '@/lib/services/core/redaction/gate';
import { limitsOf, watchBoundsOf } from '../retention';
import { withAuthorSessions } from './authors';
import { KnownTree } from './known-tree';
import type { Roots } from './roots';

/**
 * Writes what watches have found to the history in its folder, and keeps the known tree at the same position. That is the
 * recorder's history, or the one of users' watches, whose files never get a masked value.
 */

const storedRoots = z.array(
  z.object({
    path: z.string(),
    /** Null for a whole subtree. */
    depth: z.int().nullable(),
    isUnlimited: z.boolean(),
    isComplete: z.boolean(),
    hidden: z.array(z.string()),
    ignored: z.array(z.string()).optional(),
  }),
);

export interface WriteProgress {
  /** Everything before this time is in the drafts or the history. */
  readonly completeMs: number;
  /** No change up to this transaction waits to be read. Null if some do. */
  readonly quietZxid: bigint | null;
}

const ignoredOf = (root: HistoryRoot): readonly string[] => root.ignored ?? [];

const isWholeGap = ({ kind, path, before }: ChangeDraft): boolean =>
  kind === 'gap' && path === '/' && before === undefined;

function gapAt(path: string, sinceMs: number, before: null | undefined, thinned = 0): ChangeDraft {
  const facts = { path, atMs: clock.now(), sinceMs, zxid: 0n, session: 0n, thinned };
  return { kind: 'gap', ...facts, before, after: null };
}

function openWriter(folder: string, bounds: HistoryBounds, maker: 'recorder' | 'watches'): HistoryWriter {
  return new HistoryWriter(path.join(folder, 'changes'), bounds, () => clock.now(), settledTime, maker);
}

/** Marks that users' watches have ended before they had recorded everything. Call it only while they do not run. */
export function appendGap(cluster: ClusterSettings): void {
  const writer = openWriter(watchesFolder(cluster), watchBoundsOf(cluster), 'watches');
  try {
    writer.add(gapAt('/', writer.knownMs ?? clock.now(), undefined));
    writer.flush(writer.position ?? 0n);
  } finally {
    writer.close();
  }
}

export class WatchHistory {
  readonly writer: HistoryWriter;
  readonly known: KnownTree;
  newestZxid: bigint;
  private drafts: ChangeDraft[] = [];
  private readonly isInMemory: boolean;
  private readonly isRecorder: boolean;
  /** The masks that the known tree was last checked against. */
  private masks: unknown = null;
  private isClosed = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly folder: string,
    private readonly roots: Roots,
  ) {
    this.isRecorder = folder !== watchesFolder(cluster);
    this.isInMemory = cluster.history.recorder === false;
    this.writer = openWriter(folder, this.bounds, this.isRecorder ? 'recorder' : 'watches');
    // The known tree has values that ACLs protect.
    chmodSync(folder, 0o700);
    this.known = new KnownTree(path.join(folder, knownTreeName), this.isInMemory, (one) =>
      this.withholds(one),
    );
    // The recorder has served the watches since then, so a comparison would repeat its changes.
    if (this.beginsShift) this.known.clear();
    this.applyMasks();
    this.newestZxid = this.writer.position ?? 0n;
    if (this.isContinuous) this.restoreRoots();
  }

  private get bounds(): HistoryBounds {
    return this.isRecorder ? limitsOf(this.cluster).bounds : watchBoundsOf(this.cluster);
  }

  private get beginsShift(): boolean {
    return !this.isRecorder && recordedHistoryOf(this.cluster).shift === null;
  }

  /** A possible credential is withheld by its path alone, because its system may be recognized only later. */
  private withholds(own: string): boolean {
    const { id, chroot } = this.cluster;
    return this.isInMemory || (!this.isRecorder && (isMaskedByUser(id, own) || mayBeCredential(chroot, own)));
  }

  private applyMasks(): void {
    const { masked } = consoleHost().settings.access;
    if (!this.isRecorder && masked !== this.masks) this.known.withholdStored();
    this.masks = masked;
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
    const stored: z.output<typeof storedRoots> =
      text === null
        ? earlier.map((one) => ({ path: one, depth: null, isUnlimited: true, isComplete: true, hidden: [] }))
        : parseStored(storedRoots, text, 'list of watched subtrees');
    for (const { path: full, depth, isUnlimited, isComplete, hidden, ignored = [] } of stored) {
      const own = belowChroot(this.cluster, full);
      const ownIgnored = ignored.flatMap((one) => belowChroot(this.cluster, one) ?? []);
      const wanted = { depth: depth ?? Infinity, isUnlimited, ignored: ownIgnored };
      const root = own === null ? undefined : this.roots.find({ path: own, ...wanted });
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
      ...(ignoredOf(root).length > 0 && { ignored: ignoredOf(root).map((path) => this.full({ path })) }),
    }));
    return JSON.stringify(stored);
  }

  /** The tree of a recorder that followed the leader is stale from now on, but a recovery may still need it. */
  takeOver(): void {
    const { folder, cluster } = this;
    if (this.isRecorder) {
      closeSpans(path.join(folder, 'tree'), retentionNow() - cluster.history.days * dayMs);
      rmSync(path.join(folder, 'before'), { recursive: true, force: true });
    }
    this.writer.setWatched(this.completeSubtrees(), clock.now());
  }

  /** The recorder's coverage does not depend on the watches that it serves. */
  private completeSubtrees(): string[] {
    const complete = this.roots.all.filter(
      (root) =>
        root.isComplete &&
        root.depth > 1 &&
        root.isUnlimited === this.isRecorder &&
        ignoredOf(root).length === 0,
    );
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
    this.drafts.push(gapAt(where, sinceMs, before, missed));
  }

  noteZxid(zxid: bigint): void {
    if (zxid > this.newestZxid) this.newestZxid = zxid;
  }

  /** Calls must not overlap, because the history must be in the order of the changes. Returns the number of changes. */
  async write({ completeMs, quietZxid }: WriteProgress, asksMembers: boolean): Promise<number> {
    const drafts = this.drafts.splice(0);
    this.noteCoverage();
    this.applyMasks();
    const commit = this.known.prepare({
      roots: this.rootsText(),
      ...(quietZxid !== null && { quiet: String(quietZxid) }),
    });
    const changes =
      drafts.length === 0 ? drafts : await withAuthorSessions(this.cluster, drafts, asksMembers);
    if (this.isClosed) return 0;
    for (const change of changes) this.noteZxid(change.zxid);
    if (this.newestZxid === 0n) return 0;
    const written = this.beginsShift ? this.beginShift(changes) : changes;
    for (const change of written) {
      const isWithheld = this.withholds(belowChroot(this.cluster, change.path) ?? '/');
      this.writer.add(isWithheld ? memoryValuesOf(this.cluster).withhold(change) : change);
    }
    this.writer.flush(this.newestZxid, completeMs);
    commit(this.newestZxid);
    return written.length;
  }

  /** From now on, watches report this history instead of the recorder's. Returns the changes that follow the recorder's. */
  private beginShift(changes: readonly ChangeDraft[]): readonly ChangeDraft[] {
    const history = recordedHistoryOf(this.cluster);
    const { newestId, end } = history.recorder;
    history.setShift({ after: newestId, end: null });
    this.writer.continueAfter(newestId);
    if (end === null) return changes;
    // A recorder that still runs may have been faster.
    const isRecorded = ({ zxid }: ChangeDraft): boolean =>
      history.isRecorderCaughtUp && zxid !== 0n && zxid <= end.zxid;
    const later = changes.filter((change) => !isWholeGap(change) && !isRecorded(change));
    return [...later, gapAt('/', Math.min(end.knownMs, clock.now()), undefined)];
  }

  /** A znode with a later zxid may have had changes that the history lacks. */
  get quietZxid(): bigint {
    return BigInt(this.known.state('quiet') ?? this.writer.position ?? 0n);
  }

  /** Returns the time to which the history was set back, if the clock had been ahead. */
  maintain(): number | null {
    const jumpedMs = this.writer.returnToPresent();
    this.writer.bounds = this.bounds;
    this.writer.maintain();
    return jumpedMs;
  }

  close(): void {
    this.isClosed = true;
    this.known.close();
    this.writer.close();
  }
}
