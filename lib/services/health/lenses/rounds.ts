import 'server-only';
import pMap from 'p-map';
import { isApiError } from '@/lib/api/errors';
import { hourMs } from '@/lib/base/duration';
import type { LocalizedText } from '@/lib/base/localized-text';
import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';
import { isKeeperError } from '@/lib/protocol/errors';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { LensRoot } from '@/lib/lenses/find-roots';
import { ifAllowed } from '@/lib/lenses/hidden';
import type { Finding, LensReader, Memory, Report } from '@/lib/lenses/lens';
import { readReport } from '@/lib/lenses/read-report';
import { rememberSecretRoots } from '@/lib/services/core/redaction/system-secrets';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { liveHub } from '@/lib/services/tree/live/feeds';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { forEachClusterInTurn } from '@/lib/services/core/periodic/in-turn';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import { probedTreeVersion, recentRows } from '@/lib/services/core/trees/tree-version';
import { keyOf, KnownRoots } from './known-roots';
import { LensSessions } from './lens-sessions';
import { LensZnodeCache } from './znode-cache';
import { RecordedChanges } from './recorded';
import { msPerRead, ScanSchedule } from './scan-schedule';
import type { SeenLists } from './seen-lists';
import { TooManyReads, whyUnread } from './why-unread';

/**
 * Finds the systems of a cluster and reads their state, in rounds. The more a round reads, the later the next one
 * begins, so all lenses together need at most about 100 reads a second. Between rounds, short checks find new
 * systems and read only those. Reads of znodes that have not changed send few requests or none (`KeptTree`).
 */

const roundMs = { least: 10_000, most: 600_000 };
const checkMs = 15_000;
/** A new system is read again after this time, because one reading may show it half created or in a transient state. */
const followUpMs = 4_000;
/** A requested scan can follow a round at once, and must not confirm a transient finding. */
const briefMs = 3_000;
/** Without any system, a round only checks whether a scan is due. */
const emptyRoundMs = 30_000;
const concurrency = 4;
/** Unless the whole tree is unchanged, watched znodes are read again at this interval, in case a member missed an event. */
const watchedMs = 1_800_000;

export interface SeenFinding extends Omit<Finding, 'since'> {
  /** When it began, according to the znodes, or else when it appeared between two rounds. */
  readonly since: number | null;
  /** When the console first found it. */
  readonly seen: number;
}

export interface SeenRoot extends LensRoot {
  /** Null if the root could not be read. */
  readonly report: Report | null;
  readonly findings: readonly SeenFinding[];
  /** The system is new, or a transient finding was seen once. The next reading decides. */
  readonly isPending: boolean;
  readonly memory: Memory | undefined;
  readonly fault: LocalizedText | string | null;
  readonly at: number;
}

export class ClusterLenses {
  private seen = new Map<string, SeenRoot>();
  readonly roots = new KnownRoots();
  private readonly firstSeen = new Map<string, { readonly at: number; readonly isNew: boolean }>();
  /** New roots whose verdict is pending. The next check comes early, and reads them again. */
  private followUps: ReadonlySet<string> = new Set();
  private readonly scans = new ScanSchedule();
  /** The scan of this round was requested. */
  private isScanning = false;
  private readonly followed = new Set<string>();
  private readonly znodes: LensZnodeCache;
  private readonly recorded: RecordedChanges;
  private readonly sessions: LensSessions;
  /** When the next round is due. Null before `start`, and while the cluster has no system and no viewer. */
  private roundAt: number | null = null;
  /** Null before `start`. */
  private pauseMs: number | null = null;
  private readonly loop: Loop;
  /** The error of the last read, unless the cluster caused it. */
  private failure: Error | null = null;
  private release: (() => void) | null = null;
  private isStopped = false;
  private rounds = 0;
  private watchedRead = { at: 0, version: NaN };
  private lastError = '';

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
    const isRound =
      (this.roundAt !== null && (now >= this.roundAt || this.roundAt - now > roundMs.most)) ||
      (this.scans.isRequested && now >= this.scans.dueAt);
    const isCheck = this.isCheckDue();
    if (isRound || isCheck || this.followUps.size > 0 || this.hasUnreadRoots(now))
      await asPurpose(this.cluster.id, 'applications', () => this.read(isRound, isCheck));
    const dueAt = Math.min(this.roundAt ?? Infinity, this.scans.isRequested ? this.scans.dueAt : Infinity);
    const least = this.lastError === '' ? 0 : roundMs.least;
    const most = this.followUps.size > 0 ? followUpMs : checkMs;
    this.pauseMs = Math.max(least, Math.min(most, dueAt - clock.now()));
    if (this.failure !== null) throw this.failure;
  }

  private hasUnreadRoots(now: number): boolean {
    return this.roots.worthReading(now).some((root) => !this.seen.has(keyOf(root)));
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

  private async read(isRound: boolean, isCheck: boolean): Promise<void> {
    const before = this.znodes.requests;
    const began = clock.now();
    this.release ??= clusterSession(this.cluster).hold();
    let isRead = false;
    try {
      await this.forgetChanged(began);
      this.znodes.beginRound();
      const isScan = isRound && clock.now() >= this.scans.dueAt;
      const reports = isRound ? 'reports' : 'newRoots';
      this.znodes.beginPass(isScan ? 'scan' : isCheck ? 'check' : reports);
      const reader = this.readerFor(Infinity, true);
      // Without a connection this fails, and the systems keep their last findings.
      await reader.stats(['/']);
      if (isScan) await this.search(began);
      else if (isCheck) await this.roots.check(reader);
      if (isScan || isCheck) this.znodes.beginPass(reports);
      await this.readAll(began, isRound);
      isRead = true;
      this.lastError = '';
      this.failure = null;
    } catch (error) {
      const fields = { event: 'systemsNotRead', cluster: this.cluster.id, err: error };
      if (String(error) !== this.lastError && !this.isStopped)
        consoleHost().log.warn(fields, 'the systems of a cluster could not be read');
      this.lastError = String(error);
      this.failure =
        isConnectionFault(error) || isKeeperError(error) || isApiError(error) ? null : (error as Error);
    }
    this.znodes.endRound();
    this.isScanning = false;
    // Without any system, the session may close when the last viewer leaves.
    if (this.roots.all.length === 0) {
      this.release?.();
      this.release = null;
    }
    if (isRead) this.rounds += 1;
    const costMs = (this.znodes.requests - before) * msPerRead;
    if (!isRound && this.roundAt !== null) {
      // Checks share the budget of the rounds.
      this.roundAt = Math.min(this.roundAt + costMs, began + roundMs.most);
      return;
    }
    const pauseMs = this.pauseAfter(isRead, costMs);
    this.roundAt = pauseMs === null ? null : clock.now() + pauseMs;
  }

  private pauseAfter(isRead: boolean, costMs: number): number | null {
    if (!isRead || this.roots.all.length > 0) return Math.min(roundMs.most, Math.max(roundMs.least, costMs));
    if (!clusterSession(this.cluster).isHeld) return null;
    // With a recorder, a round reads nothing while nothing changes.
    return this.recorded.isComplete
      ? roundMs.least
      : Math.min(emptyRoundMs, Math.max(roundMs.least, this.scans.dueAt - clock.now()));
  }

  private async forgetChanged(now: number): Promise<void> {
    const changed = await this.recorded.since();
    this.scans.noteChanges(changed?.length ?? null, this.recorded.hasCreations);
    if (changed !== null) {
      for (const path of changed) this.znodes.changed(path);
      // Unchanged znodes come from the cache, so another look at a false match is cheap.
      if (this.recorded.hasCreations) this.roots.forgetFalseMatches();
      return;
    }
    const version = probedTreeVersion(this.cluster);
    const isDue = Math.abs(now - this.watchedRead.at) > watchedMs && version !== this.watchedRead.version;
    if (isDue) this.watchedRead = { at: now, version };
    this.znodes.keepOnly(isDue ? [] : this.znodes.watched);
  }

  private async search(now: number): Promise<void> {
    this.isScanning = this.scans.begin();
    // A false match may have been an application that was still creating its znodes.
    if (this.isScanning) this.roots.forgetFalseMatches();
    const before = this.znodes.requests;
    const seen = this.list();
    const remembered = seen.filter(({ memory }) => (memory?.size ?? 0) > 0);
    await this.roots.scan(this.readerFor(Infinity, true), seen, remembered);
    this.scans.scanned(now, this.znodes.requests - before);
  }

  /** Between rounds, only new roots are read. */
  private async readAll(now: number, isRound: boolean): Promise<void> {
    const wanted = this.roots.worthReading(now);
    const isDue = (root: LensRoot): boolean =>
      isRound || this.followUps.has(keyOf(root)) || !this.seen.has(keyOf(root));
    if (wanted.some(isDue)) await this.sessions.read(now);
    const refresh = (root: LensRoot): Promise<SeenRoot | null> | SeenRoot =>
      (isDue(root) ? null : this.seen.get(keyOf(root))) ?? this.readOne(root, now);
    const read = await pMap(wanted, refresh, { concurrency });
    const next = new Map(read.flatMap((one) => (one === null ? [] : [[keyOf(one), one] as const])));
    this.forgetFindings(next);
    this.followUps = new Set(
      [...next].flatMap(([key, { isPending }]) => (isPending && !this.seen.has(key) ? key : [])),
    );
    this.seen = next;
    if (next.size > 0) rememberSecretRoots(this.cluster, [...next.values()]);
  }

  private async readOne(root: LensRoot, now: number): Promise<SeenRoot | null> {
    const { lens, path } = root;
    const before = this.seen.get(keyOf(root));
    try {
      const reader = this.readerFor(lens.readsMax, false);
      const report = await readReport(lens, reader, path, before !== undefined, before?.memory);
      if (report === null) {
        this.roots.noteFalseMatch(root, now);
        return null;
      }
      const findings = report.findings.flatMap((finding) => this.confirm(root, finding, now) ?? []);
      const isNew = before === undefined && this.rounds > 0;
      const isPending = isNew || findings.length < report.findings.length;
      return { lens, path, report, findings, isPending, memory: report.memory, fault: null, at: now };
    } catch (error) {
      if (this.isStopped) return null;
      const [memory, fault] = [before?.memory, whyUnread(error)];
      return { lens, path, report: null, findings: [], isPending: false, memory, fault, at: now };
    }
  }

  /** Returns null for a transient finding that has only just appeared. */
  private confirm(root: LensRoot, finding: Finding, now: number): SeenFinding | null {
    const key = `${keyOf(root)} ${finding.kind}`;
    const known = this.firstSeen.get(key);
    if (known === undefined) this.firstSeen.set(key, { at: now, isNew: this.seen.has(keyOf(root)) });
    const { at, isNew } = known ?? this.firstSeen.get(key)!;
    if (finding.isBrief === true && now >= at && now - at < briefMs) return null;
    return { ...finding, since: finding.since ?? (isNew ? at : null), seen: at };
  }

  /** Forgets resolved findings. The findings of a root that could not be read are kept. */
  private forgetFindings(next: ReadonlyMap<string, SeenRoot>): void {
    const kept = new Set<string>();
    for (const [key, { report }] of next)
      for (const { kind } of report?.findings ?? []) kept.add(`${key} ${kind}`);
    const failed = [...next].flatMap(([key, { report }]) => (report === null ? [`${key} `] : []));
    for (const key of this.firstSeen.keys())
      if (!kept.has(key) && !failed.some((start) => key.startsWith(start))) this.firstSeen.delete(key);
  }

  private readerFor(readsMax: number, isLenient: boolean): LensReader {
    const { znodes } = this;
    const slice = new TimeSlice();
    let left = readsMax;
    const spend = (count: number): void => {
      left -= count;
      if (left < 0) throw new TooManyReads(readsMax);
    };
    const stats = async (paths: readonly string[]) => {
      spend(paths.length);
      if (!isLenient) return znodes.stats(paths);
      return Promise.all(
        paths.map((path) => ifAllowed(async () => (await znodes.stats([path]))[0] ?? null, null)),
      );
    };
    return {
      now: this.cluster.snapshot?.at ?? clock.now(),
      stats,
      znodes(paths) {
        spend(paths.length);
        return znodes.znodes(paths);
      },
      children(path) {
        spend(1);
        return isLenient ? ifAllowed(() => znodes.children(path), []) : znodes.children(path);
      },
      async text({ data, path }) {
        const outcome = await parseOne('decode', null, { data, path, message: null });
        return 'value' in outcome ? outcome.value.text : null;
      },
      timeOfZxid: (zxid) => znodes.zxidTimes.of(zxid, clock.now()),
      isConnected: (session) => this.sessions.isConnected(session),
      follow: (path) => this.follow(path),
      yieldIfDue: () => slice.yieldIfDue(),
    };
  }

  private async follow(path: string): Promise<void> {
    if (this.followed.has(path)) return;
    this.followed.add(path);
    const isWatched = await liveHub(this.cluster).follow(path, (changed) => {
      if (changed === null) this.znodes.keepOnly([]);
      else this.znodes.changed(changed);
    });
    if (isWatched) this.znodes.watched.push(path);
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
