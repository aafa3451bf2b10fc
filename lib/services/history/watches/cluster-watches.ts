import 'server-only';
import type { ClusterPermissions } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import { ApiError } from '@/lib/api/errors';
import { watchLimits } from '@/lib/api/watch-modes';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { Listeners } from '@/lib/base/store';
import { isConnectionFault } from '@/lib/client/faults';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { forEachCluster, onSettingsChange } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import { futureFrom } from '@/lib/config/retention-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { isKeeperError } from '@/lib/protocol/errors';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { withoutSync } from '@/lib/services/core/databases/journal-database';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { coverWatches } from '../recorder/control';
import { clusterRecorder } from '../recorder/recorder';
import { plainStatus, type WatchStatus } from '../recorder/watching/watch-status';
import { filterKey } from './matching';
import { joinedStatus, partsMax, readableParts, type WatchParts } from './readable-roots';
import { WatchNotices } from './watch-notices';
import { ownerAccess } from './watch-reader';
import {
  isOfScript,
  isPaused,
  storedWatches,
  watchKey as keyOf,
  writeWatches,
  type StoredWatch,
} from './watch-store';

/**
 * Runs the watches of users and scripts on one cluster. It sets no ZooKeeper watch itself: it has the history cover what
 * their owners may read, and notifies them of new states and changes. Each watch is in one of these states:
 *
 * - New (`started` is null): it has not yet been `active` or `denied`. Gaps from this time do not concern it.
 * - Started: `started` is the history's newest id at that point. The recorder's status of its roots is its status.
 * - Paused (`isPaused`): nobody has opened it for `idleDays`, so it has no roots. Saving it again resumes it.
 * - Removed: on request, with its owner's account, or after its script has been away for `resumableMs`.
 *
 * Invariants:
 *
 * 1. Only `cover` computes roots, from the running watches and their owners' present roles. It runs after each `save`,
 *    pause and change of the settings, and every minute.
 * 2. `save` changes `byKey` only after the database has the change. `note` does so even if the write fails, and the
 *    next `reload` then undoes it.
 * 3. One `follow` runs at a time, as the background actor. A change during a pass causes another pass.
 * 4. A script's stream is closed when one of its watches is removed.
 */

/** How long a script can be away before its paths are no longer recorded. */
const resumableMs = hourMs;
/** How long a request waits for its new watches to be read. */
const startWaitMs = 5_000;

export class ClusterWatches {
  readonly notices: WatchNotices;
  private isStopped = false;
  /** The open streams: the function that closes each, and the keys of its watches. */
  readonly streams = new Map<() => void, readonly string[]>();
  private parts = new Map<string, WatchParts>();
  private isListing = false;
  private byKey = new Map<string, StoredWatch>();
  private covered = '';
  /** The last state that the owner of each watch was notified of. */
  private states = new Map<string, string>();
  private readonly waiters = new Listeners();
  private following: Promise<void> | null = null;
  private isBehind = false;
  private readonly unsubscribe: () => void;

  constructor(private readonly cluster: ClusterSettings) {
    this.notices = new WatchNotices(cluster);
    this.reload();
    clusterRecorder(cluster).onChange(() => this.followSoon());
    this.unsubscribe = onSettingsChange(() => this.cover());
  }

  get all(): StoredWatch[] {
    return [...this.byKey.values()];
  }

  get running(): StoredWatch[] {
    return this.all.filter((watch) => !isPaused(watch));
  }

  find(owner: string, path: string): StoredWatch | undefined {
    return this.byKey.get(keyOf({ owner, path }));
  }

  /** Reads the stored watches again. The database gains rows when two ensembles turn out to be one. */
  reload(): void {
    this.byKey = new Map(storedWatches(this.cluster.id).map((watch) => [keyOf(watch), watch]));
    this.cover();
  }

  /** Applies the owners' present roles, and ends the watches of removed accounts. */
  cover(): void {
    if (this.isStopped) return;
    const ended: StoredWatch[] = [];
    // Looking up an account is slow, and its watches share the result.
    const known = new Map<string, ClusterPermissions | null>();
    this.parts = new Map();
    for (const watch of this.all) {
      const key = watch.reader ?? keyOf(watch);
      if (!known.has(key)) known.set(key, ownerAccess(this.cluster.id, watch));
      const access = known.get(key) ?? null;
      if (access === null) ended.push(watch);
      else if (!isPaused(watch)) this.parts.set(keyOf(watch), readableParts(visibilityOf(access), watch));
    }
    if (ended.length > 0) tryWrite(() => writeWatches(this.cluster.id, [], ended));
    this.apply([], ended);
    const all = [...this.parts.values()].flatMap(({ roots }) => roots);
    const roots = new Map(all.map((root) => [JSON.stringify(root), root]));
    const covered = [...roots.keys()].sort().join('\n');
    if (covered !== this.covered) coverWatches(this.cluster, [...roots.values()]);
    this.covered = covered;
    this.listSoon(false);
    this.followSoon();
  }

  private listsOf(watch: StoredWatch, isRenewal: boolean): readonly string[] {
    const { lists = [] } = this.parts.get(keyOf(watch)) ?? {};
    return isRenewal ? lists : lists.filter((path) => watch.listed[path] === undefined);
  }

  /** Finds the names that a `*` in a role matches. After a failure, the next `maintain` tries again. */
  private listSoon(isRenewal: boolean): void {
    const paths = new Set(this.all.flatMap((watch) => this.listsOf(watch, isRenewal)));
    if (paths.size === 0 || this.isListing) return;
    this.isListing = true;
    asActor(backgroundActor, () => this.list(paths)).catch((error: unknown) => {
      this.isListing = false;
      if (this.isStopped || isConnectionFault(error)) return;
      const fields = { event: 'watchesNotFollowed', cluster: this.cluster.id, err: error };
      consoleHost().log.error(fields, 'children could not be listed for watches');
    });
  }

  private async list(paths: ReadonlySet<string>): Promise<void> {
    const found = new Map<string, readonly string[]>();
    for (const path of paths) {
      await pacesOf(this.cluster).scans.wait(1);
      if (this.isStopped) return;
      try {
        const { value } = await clusterSession(this.cluster).use().getChildren(path);
        found.set(path, value.children.toSorted());
      } catch (error) {
        if (!isKeeperError(error, 'NONODE') && !isKeeperError(error, 'NOAUTH')) throw error;
        found.set(path, []);
      }
    }
    const changed = this.running.flatMap((watch) => {
      const { visibility } = this.parts.get(keyOf(watch)) ?? {};
      const lists = this.listsOf(watch, true).map((path) => {
        const names = found.get(path) ?? watch.listed[path];
        return [path, names && visibility?.visibleChildren(path, names).slice(0, partsMax + 1)];
      });
      const listed: StoredWatch['listed'] = Object.fromEntries(lists);
      return JSON.stringify(listed) === JSON.stringify(watch.listed) ? [] : { ...watch, listed };
    });
    this.note(changed);
    this.isListing = false;
    this.cover();
  }

  /** Stores changes that users have made. */
  save(saved: readonly StoredWatch[], removed: readonly StoredWatch[] = []): void {
    const { id } = this.cluster;
    if (awaitsItsRows(id))
      throw new ApiError('UNSUPPORTED', `The console has not yet recognized the ensemble of ${id}.`);
    const before = new Set(this.running.map(filterKey));
    const { size } = new Set([...before, ...saved.filter((watch) => !isPaused(watch)).map(filterKey)]);
    if (size > before.size && size > watchLimits.clusterWatches)
      throw new ApiError(
        'TOO_MANY',
        `All users and scripts can have at most ${watchLimits.clusterWatches} different watches on ${id}; this would be ${size}.`,
      );
    writeWatches(id, saved, removed);
    this.apply(saved, removed);
    this.cover();
  }

  /** Stores positions and times, whose loss does no harm. So it neither waits for the disk nor fails on a full one. */
  note(noted: readonly StoredWatch[]): void {
    if (noted.length === 0 || this.isStopped) return;
    tryWrite(() => withoutSync(() => writeWatches(this.cluster.id, noted, [])));
    this.apply(noted, []);
  }

  private apply(saved: readonly StoredWatch[], removed: readonly StoredWatch[]): void {
    for (const watch of saved) this.byKey.set(keyOf(watch), watch);
    for (const watch of removed) this.byKey.delete(keyOf(watch));
    if (removed.length === 0) return;
    for (const [close, keys] of this.streams) if (!keys.every((key) => this.byKey.has(key))) close();
  }

  statusOf(watch: StoredWatch): WatchStatus {
    if (isFrozen(this.cluster)) return plainStatus('active');
    const parts = this.parts.get(keyOf(watch));
    const present = this.byKey.get(keyOf(watch));
    if (parts === undefined || present === undefined) return plainStatus('paused');
    if (this.listsOf(present, false).length > 0) return plainStatus('starting');
    const recorder = clusterRecorder(this.cluster);
    return joinedStatus(
      parts.roots.map((root) => recorder.watchStatus(root)),
      parts.isCut,
    );
  }

  /** Resolves when none of these is starting any more, or after a few seconds. */
  async whenStarted(watches: readonly StoredWatch[]): Promise<void> {
    await new Promise<void>((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        unsubscribe();
        resolve();
      };
      const check = (): void => {
        if (this.isStopped || watches.every((watch) => this.statusOf(watch).state !== 'starting')) end();
      };
      const timer = setTimeout(end, startWaitMs);
      const unsubscribe = this.waiters.subscribe(check);
      check();
    });
    if (!this.isStopped) this.followStates();
  }

  private followSoon(): void {
    this.isBehind = true;
    // Deferred, because the recorder calls this during its own work. It must not run with the caller's permissions.
    this.following ??= asActor(backgroundActor, () => Promise.resolve().then(() => this.follow()));
  }

  private async follow(): Promise<void> {
    try {
      while (this.isBehind && !this.isStopped) {
        this.isBehind = false;
        this.followStates();
        this.waiters.notify();
        await this.notices.readNew(this.running);
      }
    } catch (error) {
      const fields = { event: 'watchesNotFollowed', cluster: this.cluster.id, err: error };
      consoleHost().log.error(fields, 'new changes could not be read for watches');
    }
    this.following = null;
  }

  private followStates(): void {
    const { running, states: before } = this;
    const statuses = new Map(running.map((watch) => [keyOf(watch), this.statusOf(watch)]));
    this.states = new Map(
      [...statuses].map(([key, status]) => [
        key,
        JSON.stringify({ ...status, znodes: 0, bytes: 0, readsPerMinute: 0 }),
      ]),
    );
    const isLive = (watch: StoredWatch): boolean =>
      ['active', 'denied'].includes(statuses.get(keyOf(watch))!.state);
    const starting = running.filter((watch) => watch.started === null && isLive(watch));
    const started = starting.length === 0 ? 0 : recordedHistoryOf(this.cluster).newestId;
    const now = clock.now();
    // A watch that starts after its request has returned shows the delay as a pause, because it may have missed changes.
    // It misses none if the recorder follows the leader, and already had a history when the watch was added.
    const { followsLeader } = clusterRecorder(this.cluster);
    const delayOf = ({ since, pausedAt, added }: StoredWatch) =>
      pausedAt === null &&
      now - since > startWaitMs &&
      !(followsLeader && added > 0) && { pausedAt: since, resumedAt: now };
    this.note(starting.map((watch) => ({ ...watch, started, ...delayOf(watch) })));
    const changed = running.filter((watch) => this.states.get(keyOf(watch)) !== before.get(keyOf(watch)));
    for (const owner of new Set(changed.map((watch) => watch.owner))) this.notices.listChanged(owner);
    if (changed.length > 0) this.notices.wakeScripts(changed);
  }

  /** Pauses those of these watches that nobody has opened for a long time. */
  pauseIdle(watches: readonly StoredWatch[]): void {
    const now = clock.now();
    const idle = watches.filter(
      (watch) => !isPaused(watch) && now - watch.openedAt >= watchLimits.idleDays * dayMs,
    );
    if (idle.length === 0) return;
    this.note(idle.map((watch) => ({ ...watch, pausedAt: now, resumedAt: null })));
    this.cover();
  }

  maintain(): void {
    this.reload();
    const now = clock.now();
    const scripts = this.all.filter(isOfScript);
    const held = new Set([...this.streams.values()].flat());
    const isHeld = (watch: StoredWatch): boolean => held.has(keyOf(watch));
    this.note(scripts.filter(isHeld).map((watch) => ({ ...watch, openedAt: now })));
    const left = scripts.filter((watch) => !isHeld(watch) && Math.abs(now - watch.openedAt) >= resumableMs);
    if (left.length > 0) tryWrite(() => this.save([], left));
    this.pauseIdle(this.all.filter(({ target }) => target === null));
    this.returnToPresent();
    this.listSoon(true);
  }

  /** Ids derive from the time. After the clock is set back, positions in the future would hide new changes. */
  private returnToPresent(): void {
    const future = firstIdAt(futureFrom());
    const ahead = this.all.filter(({ seen, sent, started }) => Math.max(seen, sent, started ?? 0) > future);
    if (ahead.length === 0) return;
    const { newestId } = recordedHistoryOf(this.cluster);
    const back = (id: number): number => Math.min(id, newestId);
    this.note(
      ahead.map((one) => {
        const started = one.started === null ? null : back(one.started);
        return { ...one, added: back(one.added), seen: back(one.seen), sent: back(one.sent), started };
      }),
    );
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    this.unsubscribe();
    for (const close of this.streams.keys()) close();
    this.waiters.notify();
    await this.following;
    this.notices.stop();
  }
}

export const clusterWatches = perCluster(
  'clusterWatches',
  (cluster: ClusterSettings) => new ClusterWatches(cluster),
  (watches) => watches.stop(),
);

/** Call this after users or their groups have changed. */
export function reviewWatches(): void {
  for (const { id } of consoleHost().settings.clusters) clusterWatches.made(id)?.cover();
}

export function startWatches(): void {
  const loop = every('watches', minuteMs, () => {
    for (const cluster of consoleHost().settings.clusters) clusterWatches(cluster).maintain();
  });
  onStop('work', loop.stop);
  forEachCluster(clusterWatches);
}
