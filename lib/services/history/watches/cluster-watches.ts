import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { watchLimits, type WatchFilter } from '@/lib/api/watch-modes';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { Listeners } from '@/lib/base/store';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import { futureFrom } from '@/lib/config/retention-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { withoutSync } from '@/lib/services/core/databases/journal-database';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { coverWatches } from '../recorder/control';
import { clusterRecorder } from '../recorder/recorder';
import { plainStatus, type WatchStatus } from '../recorder/watching/watch-status';
import { filterKey, rootOf } from './matching';
import { WatchNotices } from './watch-notices';
import { isOfScript, isPaused, storedWatches, writeWatches, type StoredWatch } from './watch-store';

/** Runs the watches of one cluster: it has the history cover them, and follows their states and changes. */

/** How long a script can be away before its paths are no longer recorded. */
const resumableMs = hourMs;
/** How long a request waits for its new watches to be read. */
const startWaitMs = 5_000;

const keyOf = ({ owner, path }: Pick<StoredWatch, 'owner' | 'path'>): string => `${owner}\n${path}`;

export class ClusterWatches {
  readonly notices: WatchNotices;
  readonly onStop = new Set<() => void>();
  private isStopped = false;
  /** The filters of open streams, with their number. */
  readonly held = new Map<string, number>();
  private byKey = new Map<string, StoredWatch>();
  private covered = '';
  /** The last state that the users of each filter were notified of. */
  private states = new Map<string, string>();
  private readonly waiters = new Listeners();
  private following: Promise<void> | null = null;
  private isBehind = false;

  constructor(private readonly cluster: ClusterSettings) {
    this.notices = new WatchNotices(cluster);
    this.reload();
    clusterRecorder(cluster).onChange(() => this.followSoon());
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

  /** Rows also arrive when two ensembles turn out to be one. */
  reload(): void {
    this.byKey = new Map(storedWatches(this.cluster.id).map((watch) => [keyOf(watch), watch]));
    this.cover();
  }

  private cover(): void {
    const roots = new Map(this.running.map(rootOf).map((root) => [JSON.stringify(root), root]));
    const covered = [...roots.keys()].sort().join('\n');
    if (covered !== this.covered && !this.isStopped) coverWatches(this.cluster, [...roots.values()]);
    this.covered = covered;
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
    this.followSoon();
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
  }

  statusOf(watch: WatchFilter): WatchStatus {
    return isFrozen(this.cluster)
      ? plainStatus('active')
      : clusterRecorder(this.cluster).watchStatus(rootOf(watch));
  }

  /** Resolves when none of these is starting any more, or after a few seconds. */
  async whenStarted(watches: readonly WatchFilter[]): Promise<void> {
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
    // The recorder is in the middle of its own work, and the caller may be any user.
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
    const filters = new Map(running.map((watch) => [filterKey(watch), watch]));
    const statuses = new Map([...filters].map(([key, watch]) => [key, this.statusOf(watch)]));
    this.states = new Map(
      [...statuses].map(([key, status]) => [
        key,
        JSON.stringify({ ...status, znodes: 0, bytes: 0, readsPerMinute: 0 }),
      ]),
    );
    const isLive = (watch: StoredWatch): boolean =>
      ['active', 'denied'].includes(statuses.get(filterKey(watch))!.state);
    const starting = running.filter((watch) => watch.started === null && isLive(watch));
    const started = starting.length === 0 ? 0 : recordedHistoryOf(this.cluster).newestId;
    const now = clock.now();
    // Its user has stopped waiting, and must learn that it did not run from the start. A leader sends what was missed.
    const { followsLeader } = clusterRecorder(this.cluster);
    const delayOf = ({ since, pausedAt, added }: StoredWatch) =>
      pausedAt === null &&
      now - since > startWaitMs &&
      !(followsLeader && added > 0) && { pausedAt: since, resumedAt: now };
    this.note(starting.map((watch) => ({ ...watch, started, ...delayOf(watch) })));
    const changed = running.filter(
      (watch) => this.states.get(filterKey(watch)) !== before.get(filterKey(watch)),
    );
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

  tidy(): void {
    this.reload();
    const now = clock.now();
    const scripts = this.all.filter(isOfScript);
    const isHeld = (watch: StoredWatch): boolean => this.held.has(filterKey(watch));
    this.note(scripts.filter(isHeld).map((watch) => ({ ...watch, openedAt: now })));
    const left = scripts.filter((watch) => !isHeld(watch) && Math.abs(now - watch.openedAt) >= resumableMs);
    if (left.length > 0) tryWrite(() => this.save([], left));
    this.pauseIdle(this.all.filter(({ target }) => target === null));
    this.returnToPresent();
    this.followSoon();
  }

  /** After the clock was ahead, the history gives its changes lower ids. */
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
    for (const close of this.onStop) close();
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

export function startWatches(): void {
  const loop = every('watches', minuteMs, () => {
    for (const cluster of consoleHost().settings.clusters) clusterWatches(cluster).tidy();
  });
  onStop('work', loop.stop);
  forEachCluster(clusterWatches);
}
