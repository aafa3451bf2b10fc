import 'server-only';
import pMap from 'p-map';
import { isApiError } from '@/lib/api/errors';
import { hourMs } from '@/lib/base/duration';
import type { LocalizedText } from '@/lib/base/localized-text';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';
import { isKeeperError } from '@/lib/protocol/errors';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import type { LensRoot } from '@/lib/lenses/find-roots';
import { rememberSecretRoots } from '@/lib/services/core/redaction/system-secrets';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { forEachClusterInTurn } from '@/lib/services/core/periodic/in-turn';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import { recentRows } from '@/lib/services/core/trees/tree-version';
import { findingsOfRoots } from './collect-findings';
import { FollowedTrees } from './followed-trees';
import { rootKeyOf, KnownRoots } from './known-roots';
import { LensSessions } from './lens-sessions';
import { LensZnodeCache } from './znode-cache';
import { RecordedChanges } from './recorded';
import { RootReader } from './root-reader';
import { msPerRead, ScanSchedule } from './scan-schedule';
import type { SeenLists } from './seen-lists';
import type { SeenRoot } from './seen-root';
import type { SystemFinding } from './system-findings';

/**
 * Finds the systems of a cluster and reads their state, in rounds. The more a round reads, the later the next one
 * begins, so all lenses together need at most about 100 reads a second. Between rounds, short checks find new
 * systems and read only those. Large systems are watched, and get rounds of their own, which read only what has
 * changed. Reads of znodes that have not changed send few requests or none (`KeptTree`).
 */

const roundMs = { least: 10_000, most: hourMs };
const checkMs = 15_000;
/** A new system is read again after this time, because one reading may show it half created or in a transient state. */
const followUpMs = 4_000;
/** Without any system, a round only checks whether a scan is due. */
const emptyRoundMs = 30_000;
const concurrency = 4;

/** What a tick has to do. */
interface Due {
  /** All roots are read, after a scan if one is due. */
  readonly round: boolean;
  readonly watched: boolean;
  readonly check: boolean;
}

export class ClusterLenses {
  private seen = new Map<string, SeenRoot>();
  /** Those of all roots that need action. */
  findings: readonly SystemFinding[] = [];
  readonly roots = new KnownRoots();
  /** New roots whose verdict is pending. The next check comes early, and reads them again. */
  private followUps: ReadonlySet<string> = new Set();
  private readonly scans = new ScanSchedule();
  /** The scan of this round was requested. */
  private isScanning = false;
  private readonly followed: FollowedTrees;
  private readonly reader: RootReader;
  private readonly znodes: LensZnodeCache;
  private readonly recorded: RecordedChanges;
  private readonly sessions: LensSessions;
  /** When the next round is due. Null before `start`, and while the cluster has no system and no viewer. */
  private roundAt: number | null = null;
  private lastRoundAt = 0;
  /** When the watched roots were last read, and the pause after that. */
  private watchedRound = { at: 0, pauseMs: 0 };
  /** Null before `start`. */
  private pauseMs: number | null = null;
  private readonly loop: Loop;
  /** The error of the last read, unless the cluster caused it. */
  private failure: Error | null = null;
  private release: (() => void) | null = null;
  private isStopped = false;
  private rounds = 0;
  private lastError = '';
  private masks = '';
  private readonly enqueue = oneAtATime();

  constructor(readonly cluster: ClusterSettings) {
    this.loop = every(
      'lenses',
      () => this.pauseMs,
      () => this.tick(),
      { cluster: cluster.id, hangsAfterMs: hourMs },
    );
    this.znodes = new LensZnodeCache(cluster, () => this.isStopped);
    this.recorded = new RecordedChanges(cluster);
    this.sessions = new LensSessions(cluster);
    this.followed = new FollowedTrees(cluster, this.znodes);
    this.reader = new RootReader(cluster, this.znodes, this.followed, this.sessions, this.roots);
    readingListeners(cluster.id).subscribe(() => this.repeatIfInDoubt());
  }

  /** A round that relied on the probes must not show a lost connection later than one that asked the members. */
  private repeatIfInDoubt(): void {
    if (this.roundAt === null || !this.sessions.takeDoubt(clock.now())) return;
    this.roundAt = 0;
    this.loop.runIn(0);
  }

  start(): void {
    if (this.roundAt !== null) return;
    this.roundAt = 0;
    this.loop.runIn(0);
  }

  /** Resolves with true when all systems have been read once, or with false after `ms`. */
  async ready(ms: number): Promise<boolean> {
    this.start();
    await this.waitUntil(() => this.rounds >= (this.followUps.size > 0 ? 2 : 1), ms);
    return this.rounds > 0;
  }

  /** Scans the tree as soon as the cost of the last scan allows. Resolves when that is done, or after `ms`. */
  async scan(ms: number): Promise<void> {
    if (!this.scans.isRequested) {
      this.scans.isRequested = true;
      this.loop.runIn(Math.max(0, this.scans.dueAt - clock.now()));
    }
    await this.waitUntil(() => !this.scanState.isScanning, ms);
  }

  get scanState(): { readonly scannedAt: number | null; readonly isScanning: boolean } {
    return { scannedAt: this.scans.scannedAt, isScanning: this.scans.isRequested || this.isScanning };
  }

  private async waitUntil(isDone: () => boolean, ms: number): Promise<void> {
    const deadline = performance.now() + ms;
    while (!isDone() && performance.now() < deadline && !this.isStopped) await pause(50);
  }

  get hasRead(): boolean {
    return this.rounds > 0;
  }

  /** The first reading is running, and nothing has failed. */
  get isStarting(): boolean {
    return this.rounds === 0 && this.lastError === '';
  }

  /** Says why a root's report may be outdated right now. A round that waits for the connection has not noticed that yet. */
  whyOutdated({ fault, isWatched }: SeenRoot): LocalizedText | null {
    if (fault !== null) return fault;
    const { state } = clusterSession(this.cluster).view();
    if (state !== 'connected' && state !== 'readOnly') return localize('unread.disconnected');
    return isWatched && this.followed.isBehind ? localize('unread.missedEvents') : null;
  }

  list(): readonly SeenRoot[] {
    return [...this.seen.values()];
  }

  /** The lists of children that the scans and reports have read. Null until the first round has ended. */
  get seenLists(): SeenLists | null {
    return this.rounds === 0 ? null : this.znodes.seenLists;
  }

  get requests(): number {
    return this.znodes.requests;
  }

  stop(): void {
    this.isStopped = true;
    this.loop.stop();
    this.release?.();
  }

  private async tick(): Promise<void> {
    const now = clock.now();
    // The clock was set back.
    if ((this.scans.scannedAt ?? 0) > now) this.scans.scannedAt = now;
    const counts = recentRows(this.cluster).map(({ reading }) => [reading!.znodes, reading!.ephemerals]);
    this.scans.noteCounts(counts.length > 0 && counts.every(([all]) => all !== null) ? counts.join() : null);
    this.noteMasks();
    const due: Due = {
      round:
        (this.roundAt !== null && (now >= this.roundAt || now < this.lastRoundAt)) ||
        (this.scans.isRequested && now >= this.scans.dueAt),
      watched: now >= this.watchedDueAt(now),
      check: this.isCheckDue(),
    };
    if (due.round || due.watched || due.check || this.followUps.size > 0 || this.hasUnreadRoots(now))
      await asPurpose(this.cluster.id, 'applications', () => this.read(due));
    const dueAt = Math.min(
      this.roundAt ?? Infinity,
      this.watchedDueAt(clock.now()),
      this.scans.isRequested ? this.scans.dueAt : Infinity,
    );
    const least = this.lastError === '' ? 0 : roundMs.least;
    const most = this.followUps.size > 0 ? followUpMs : checkMs;
    this.pauseMs = Math.max(least, Math.min(most, dueAt - clock.now()));
    if (this.failure !== null) throw this.failure;
  }

  /** A report must not go on showing what a new mask hides. */
  private noteMasks(): void {
    const masks = JSON.stringify(consoleHost().settings.access.masked);
    if (masks !== this.masks && this.roundAt !== null) this.roundAt = 0;
    this.masks = masks;
  }

  private watchedDueAt(now: number): number {
    const { at, pauseMs } = this.watchedRound;
    if (!this.list().some(({ isWatched }) => isWatched)) return Infinity;
    return now < at ? now : at + pauseMs;
  }

  private hasUnreadRoots(now: number): boolean {
    return this.roots.worthReading(now).some((root) => !this.seen.has(rootKeyOf(root)));
  }

  /** Uses the members' last figures, so a cluster at rest needs no request and no session. */
  private isCheckDue(): boolean {
    if (this.rounds === 0) return false;
    const sizes = clusterProber(this.cluster)
      .list()
      .flatMap(({ reading }) =>
        // Locks and sessions come and go all the time, but a new system also creates persistent znodes.
        reading?.up === true && reading.znodes !== null ? [reading.znodes - (reading.ephemerals ?? 0)] : [],
      );
    return sizes.length > 0 ? this.roots.isCheckDue(sizes.join()) : clusterSession(this.cluster).isHeld;
  }

  private async read(due: Due): Promise<void> {
    const before = this.znodes.cost;
    const began = clock.now();
    this.release ??= clusterSession(this.cluster).hold();
    let isRead = false;
    try {
      await this.forgetChanged(began, due);
      this.znodes.beginRound();
      const isScan = due.round && clock.now() >= this.scans.dueAt;
      const reports = due.round ? 'reports' : due.watched ? 'watchedRoots' : 'newRoots';
      this.znodes.beginPass(isScan ? 'scan' : due.check ? 'check' : reports);
      // Without a connection this fails, and the systems keep their last findings.
      await this.znodes.stats(['/']);
      if (isScan) await this.search(began);
      else if (due.check) await this.roots.check(this.reader.source());
      if (isScan || due.check) this.znodes.beginPass(reports);
      await this.readAll(began, due);
      isRead = true;
      this.lastError = '';
      this.failure = null;
    } catch (error) {
      const fields = { event: 'systemsNotRead', cluster: this.cluster.id, err: error };
      if (String(error) !== this.lastError && !this.isStopped)
        consoleHost().log.warn(fields, 'the systems of a cluster could not be read');
      this.lastError = String(error);
      for (const [key, root] of this.seen)
        if (this.isDue(root, due)) this.seen.set(key, this.reader.failed(root, root, error, began));
      this.failure =
        isConnectionFault(error) || isKeeperError(error) || isApiError(error) ? null : (error as Error);
    }
    this.findings = findingsOfRoots(this.list(), this.findings);
    this.znodes.endRound();
    this.isScanning = false;
    // Without any system, the session may close when the last viewer leaves.
    if (this.roots.all.length === 0) {
      this.release?.();
      this.release = null;
    }
    if (isRead) this.rounds += 1;
    this.schedule(due, isRead, (this.znodes.cost - before) * msPerRead);
  }

  private schedule(due: Due, isRead: boolean, costMs: number): void {
    const now = clock.now();
    if (due.round || due.watched) {
      // After a whole round, the wait for its cost applies only to the next whole one.
      const pauseMs = due.round ? roundMs.least : Math.min(roundMs.most, Math.max(roundMs.least, costMs));
      this.watchedRound = { at: now, pauseMs };
      if (isRead) this.followed.endRound();
    }
    if (!due.round && this.roundAt !== null) {
      // All reads share the budget of the rounds.
      this.roundAt = Math.min(this.roundAt + costMs, this.lastRoundAt + roundMs.most);
      return;
    }
    const pauseMs = this.pauseAfter(isRead, costMs);
    this.lastRoundAt = now;
    this.roundAt = pauseMs === null ? null : now + pauseMs;
  }

  private pauseAfter(isRead: boolean, costMs: number): number | null {
    if (!isRead || this.roots.all.length > 0) return Math.min(roundMs.most, Math.max(roundMs.least, costMs));
    if (!clusterSession(this.cluster).isHeld) return null;
    // With a recorder, a round reads nothing while nothing changes.
    return this.recorded.isComplete
      ? roundMs.least
      : Math.min(emptyRoundMs, Math.max(roundMs.least, this.scans.dueAt - clock.now()));
  }

  private async forgetChanged(now: number, due: Due): Promise<void> {
    const changed = await this.recorded.since();
    this.scans.noteChanges(changed?.length ?? null, this.recorded.hasCreations);
    if (changed !== null) {
      for (const path of changed) this.znodes.changed(path);
      // Unchanged znodes come from the cache, so another look at a false match is cheap.
      if (this.recorded.hasCreations) this.roots.forgetFalseMatches();
      this.followed.noteRecorded(now);
      return;
    }
    this.followed.beginRound(now);
    this.followed.doubtOutages(this.list().filter((root) => this.isDue(root, due)));
  }

  private async search(now: number): Promise<void> {
    this.isScanning = this.scans.begin();
    if (this.isScanning) {
      // A false match may have been an application that was still creating its znodes.
      this.roots.forgetFalseMatches();
      this.roots.longLists.forget();
    }
    const before = this.znodes.cost;
    const seen = this.list();
    const remembered = seen.filter(({ report }) => (report?.memory?.size ?? 0) > 0);
    await this.roots.scan(this.reader.source(), seen, remembered);
    this.scans.scanned(now, this.znodes.cost - before);
  }

  /** Between rounds, only new and watched roots are read. */
  private isDue(root: LensRoot, due: Due): boolean {
    const seen = this.seen.get(rootKeyOf(root));
    return (
      due.round ||
      seen === undefined ||
      this.followUps.has(rootKeyOf(root)) ||
      (due.watched && seen.isWatched)
    );
  }

  private async readAll(now: number, due: Due): Promise<void> {
    const wanted = this.roots.worthReading(now);
    if (wanted.some((root) => this.isDue(root, due))) await this.sessions.read(now);
    const refresh = (root: LensRoot): Promise<SeenRoot | null> | SeenRoot =>
      this.isDue(root, due) ? this.readInTurn(root, now) : this.seen.get(rootKeyOf(root))!;
    const read = (await pMap(wanted, refresh, { concurrency })).filter((one) => one !== null);
    // Lenses that share their names need only one entry for a root that none of them can read.
    const recognised = new Set(read.flatMap(({ path, isRecognised }) => (isRecognised ? path : [])));
    const isTwin = (one: SeenRoot): boolean =>
      one.lens.sharesNames === true && !one.isRecognised && recognised.has(one.path);
    for (const twin of read.filter(isTwin)) this.roots.noteFalseMatch(twin, now);
    const next = new Map(read.filter((one) => !isTwin(one)).map((one) => [rootKeyOf(one), one]));
    this.reader.keepOnly(next);
    this.followUps = new Set(
      [...next].flatMap(([key, { isPending }]) => (isPending && !this.seen.has(key) ? key : [])),
    );
    this.seen = next;
    if (next.size > 0) rememberSecretRoots(this.cluster, [...next.values()]);
  }

  /** A watched root rarely waits for a member, so reading several at once would only add up their memory. */
  private readInTurn(root: LensRoot, now: number): Promise<SeenRoot | null> {
    const read = () => this.readOne(root, now);
    return this.seen.get(rootKeyOf(root))?.isWatched === true ? this.enqueue(read) : read();
  }

  private async readOne(root: LensRoot, now: number): Promise<SeenRoot | null> {
    const before = this.seen.get(rootKeyOf(root));
    const seen = await this.reader.read(root, before, now);
    if (seen === null) this.roots.noteFalseMatch(root, now);
    if (seen === null || this.isStopped) return null;
    const isNew = before === undefined && this.rounds > 0 && seen.isRecognised;
    return isNew ? { ...seen, isPending: true } : seen;
  }
}

export const clusterLenses = perCluster(
  'lenses',
  (cluster: ClusterSettings) => new ClusterLenses(cluster),
  (one) => one.stop(),
);

/** Scans every cluster at startup or when it is added, so that findings are ready before the first visit. */
export function startLenses(): void {
  forEachClusterInTurn('lenses', (cluster) => clusterLenses(cluster).start());
}
