import 'server-only';
import { fullAccess } from '@/lib/access/roles';
import pMap from 'p-map';
import { followedLocksMax } from '@/lib/api/limits';
import type { LocalizedText } from '@/lib/base/localized-text';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { deadlocksAmong, type TrackedDeadlock } from './model/tracked-deadlocks';
import type { HeldLock } from './model/deadlocks';
import { locksAmong } from './model/ephemerals';
import { isCrowded, longWaitOf, type LongWait } from './model/long-waits';
import { isOrderedQueue, type QueueEntry } from './model/queue';
import {
  advanceLockUse,
  updateLockUses,
  lockKeyOf,
  waitingIn,
  withOwnerless,
  type Ages,
  type LockUse,
} from './model/uses';
import { joinPath } from '@/lib/protocol/path';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { currentTreeVersion, KeptResult } from '@/lib/services/core/trees/tree-version';
import {
  hasProbedCounts,
  regularReadBytesMax,
  whyEphemeralsIncomplete,
  whyTooManySessions,
} from '../sessions/list-limits';
import { clusterSessions, type SessionReading } from '../sessions/session-reading';
import { ownersAt } from './owners';
import { lockQueuesAt } from './read-queues';
import { shortValue } from './short-value';
import { readCurrentQueue } from './current-queue';

/**
 * Monitors a cluster's locks in the background, to detect stuck ones. With few sessions, one session reading every half
 * minute lists all locks. Otherwise only locks that a user has viewed are monitored. The znodes of a few locks are read
 * to find out how long clients have waited.
 */

const everyMs = { looking: 30_000, alone: 60_000, withoutLocks: 300_000 };
/** Suspicious locks are rechecked after this time. */
const recheckMs = 5_000;
/** The number of locks inspected per round. Each takes seven small reads. */
const inspectedMax = 20;
const recheckMax = 5;
/** Sessions with a shorter timeout expire before an operator could intervene. */
const endsSoonMs = 60_000;
const concurrency = 4;
/** Younger cycles are not reported, because some clients time out and then release their locks. */
const deadlockMinMs = 40_000;

export interface WaitedLock {
  readonly key: string;
  readonly path: string;
  readonly wait: LongWait;
  readonly holder: {
    /** The value of its znode, by convention a name. */
    readonly value: string | null;
    readonly znode: string;
    readonly owner: bigint | null;
    readonly address: string | null;
    /** Its client is unresponsive, and its session will expire soon. */
    readonly isEnding: boolean;
  };
}

/** A deadlock: each client waits at its path for the next client. */
export interface StuckDeadlock {
  readonly since: number;
  readonly paths: readonly string[];
  readonly clients: readonly string[];
}

class LockMonitor {
  private uses = new Map<string, LockUse>();
  private deadlocks: readonly TrackedDeadlock[] = [];
  private readonly values = new Map<string, string | null>();
  private readonly known = new Set<string>();
  /** The tree's version and the queue at each lock's last inspection. */
  private readonly inspected = new Map<string, string>();
  private readonly knownQueues = new KeptResult<HeldLock[]>();
  private reading: SessionReading | null = null;
  /** Null if the last round listed all locks. Otherwise it read only `paths`. */
  private partial: { readonly why: LocalizedText; readonly paths: readonly string[] } | null = {
    why: localize('whyUnchecked.notYet'),
    paths: [],
  };
  private readAt = -Infinity;
  private inspectedAt = -Infinity;
  private readonly reads: BackgroundReads;

  constructor(private readonly cluster: ClusterSettings) {
    this.reads = new BackgroundReads(cluster, {
      event: 'locksNotFollowed',
      message: 'locks could not be read',
    });
  }

  note(path: string): void {
    this.known.delete(path);
    this.known.add(path);
    for (const oldest of this.known) if (this.known.size > followedLocksMax) this.known.delete(oldest);
  }

  private get isConnected(): boolean {
    return clusterSession(this.cluster).view().state === 'connected';
  }

  poll(now: number): void {
    if (this.reads.isBusy) return;
    const isEager = this.isConnected || this.uses.values().some((use) => isCrowded(use, this.uses));
    const canRest = this.uses.size === 0 && this.known.size === 0 && isLargeFleet();
    const isDue =
      Math.abs(now - this.readAt) >= everyMs[canRest ? 'withoutLocks' : isEager ? 'looking' : 'alone'];
    const isRecheck = Math.abs(now - this.inspectedAt) >= recheckMs && this.suspects(now).length > 0;
    if (!isDue && !isRecheck) return;
    this.reads.begin(() => (isDue ? this.readAll(now) : this.recheck(now)));
  }

  private async readAll(now: number): Promise<void> {
    this.readAt = now;
    const held = await this.readHeld(now).catch((error: unknown) => {
      this.partial = { why: localize('whyUnchecked.sessions'), paths: [] };
      throw error;
    });
    // The members have not been probed yet, or there is no session.
    if (held === null) return void (this.readAt = -Infinity);
    this.uses = updateLockUses(this.uses, held, clock.now());
    for (const byKey of [this.values, this.inspected])
      for (const key of byKey.keys()) if (!this.uses.has(key)) byKey.delete(key);
    this.deadlocks = deadlocksAmong(this.uses);
    const wanted = [...this.uses.values()].filter((use) => this.needsInspection(use));
    wanted.sort((left, right) => waitingIn(right.queue).length - waitingIn(left.queue).length);
    await this.inspect(wanted.slice(0, inspectedMax));
  }

  private async readHeld(now: number): Promise<HeldLock[] | null> {
    const all = await this.fromSessions(now);
    if (all !== null) {
      this.partial = null;
      return all;
    }
    const paths = [...this.known].sort();
    const some = await this.fromKnown(paths);
    const why = whyLockAlertsOff(this.cluster) ?? localize('whyUnchecked.sessions');
    this.partial = { why, paths: some === null ? [] : paths };
    return some;
  }

  whyUnchecked(path: string | undefined): LocalizedText | null {
    const { partial } = this;
    return partial === null || (path !== undefined && partial.paths.includes(path)) ? null : partial.why;
  }

  /** If the sessions are too many to read here, falls back to a recent reading that a page requested. */
  private async sessionsNow(now: number): Promise<SessionReading | null> {
    const { cluster } = this;
    const sessions = clusterSessions(cluster);
    if (hasProbedCounts(cluster) && whyTooManySessions(cluster, regularReadBytesMax) === null)
      return sessions.fresh(now);
    const last = sessions.current();
    return last !== null && mayWarn(last.at, now) ? last : null;
  }

  private async fromSessions(now: number): Promise<HeldLock[] | null> {
    const reading = await this.sessionsNow(now);
    // In a truncated list, a missing lock may still be held.
    if (reading === null || reading.ephemerals === null || !reading.hasAllEphemerals) return null;
    this.reading = reading;
    const held = locksAmong(reading.ephemerals, (path) => belowChroot(this.cluster, path));
    return held.map((lock) => withOwnerless(lock, this.uses));
  }

  /** Returns null if the console has no session, to avoid opening one. */
  private async fromKnown(paths: readonly string[]): Promise<HeldLock[] | null> {
    if (!this.isConnected) return null;
    const client = clusterSession(this.cluster).use();
    if (paths.length === 0) return [];
    return this.knownQueues.get([await currentTreeVersion(this.cluster, client), paths], async () =>
      (await pMap(paths, (path) => lockQueuesAt(client, path), { concurrency })).flat(),
    );
  }

  /** Includes queues without visible waiters, because the apparent holder may be behind a persistent znode. */
  private needsInspection(use: LockUse): boolean {
    const [first] = use.queue.entries;
    if (first === undefined || !(isOrderedQueue(use.queue) || waitingIn(use.queue).length > 0)) return false;
    if (use.ages?.holder === first.name && use.ages.waiting === firstWaiting(use)) return false;
    // Open a session only for a holder that has many waiters and was seen twice.
    return this.isConnected || (use.at > use.heldAt && isCrowded(use, this.uses));
  }

  private recheck(now: number): Promise<void> {
    return this.inspect(this.suspects(now).flatMap((key) => this.uses.get(key) ?? []));
  }

  /** Returns the locks that are reported, or soon will be. */
  private suspects(now: number): string[] {
    const deadlocked = this.deadlocks.flatMap(({ keys }) => keys);
    return [...new Set([...deadlocked, ...this.longWaiting(now).map(({ key }) => key)])].slice(0, recheckMax);
  }

  private async inspect(uses: readonly LockUse[]): Promise<void> {
    if (uses.length === 0) return;
    this.inspectedAt = clock.now();
    const client = clusterSession(this.cluster).use();
    const version = await currentTreeVersion(this.cluster, client);
    const basisOf = ({ queue }: LockUse) => [version, ...queue.entries.map(({ name }) => name)].join('/');
    const inspect = async (use: LockUse): Promise<void> => {
      const key = lockKeyOf(use);
      // The wait goes on although nothing has changed.
      if (use.ages !== null && this.inspected.get(key) === basisOf(use))
        return void this.uses.set(key, advanceLockUse(use, use.queue, clock.now()));
      await this.inspectOne(client, use);
      this.inspected.set(key, basisOf(this.uses.get(key)!));
    };
    await pMap(uses, inspect, { concurrency });
    this.deadlocks = deadlocksAmong(this.uses);
  }

  private async inspectOne(client: ZooKeeperClient, use: LockUse): Promise<void> {
    const found = await readCurrentQueue(client, use);
    const next = advanceLockUse(use, found?.queue ?? null, clock.now());
    const key = lockKeyOf(use);
    if (found === null) return void this.uses.set(key, next);
    const waiting = firstWaiting(next);
    const [waitingSince, parentSince] = await Promise.all([
      waiting === null ? null : createdAt(client, joinPath(use.path, waiting)),
      createdAt(client, use.path),
    ]);
    const { name } = found.holder;
    const ages: Ages = { holder: name, waiting, holderSince: found.createdAt, waitingSince, parentSince };
    if (use.ages?.holder !== name || !this.values.has(key))
      this.values.set(key, await this.valueAt(client, joinPath(use.path, name)));
    this.uses.set(key, { ...next, ages });
  }

  private async valueAt(client: ZooKeeperClient, path: string): Promise<string | null> {
    return shortValue(new ValueGate(this.cluster, { reach: fullAccess }), client, path);
  }

  private longWaiting(now: number): { key: string; use: LockUse; wait: LongWait }[] {
    return [...this.uses].flatMap(([key, use]) => {
      const wait = longWaitOf(use, this.uses, now);
      return wait === null ? [] : [{ key, use, wait }];
    });
  }

  /** Returns lasting deadlocks. Clients are named by address if it is known. */
  listDeadlocks(now: number): StuckDeadlock[] {
    const ownerOf = ownersAt(this.reading, now);
    return this.deadlocks
      .filter(({ since }) => now - since >= deadlockMinMs)
      .map(({ steps, since }) => ({
        since,
        paths: steps.map(({ path }) => path),
        clients: steps.map(({ session }) => {
          const { address, session: id } = ownerOf(session);
          return address ?? id;
        }),
      }));
  }

  withOwnerless(lock: HeldLock): HeldLock {
    return withOwnerless(lock, this.uses);
  }

  list(now: number): WaitedLock[] {
    const ownerOf = ownersAt(this.reading, now);
    const steady = this.longWaiting(now).filter(({ wait }) => wait.isSteady);
    return steady.map(({ key, use, wait }) => {
      const { name: znode, owner } = use.queue.entries[0]!;
      const { address, client, timeoutMs } = ownerOf(owner);
      const isGone = client === 'gone' || client === 'silent';
      return {
        key,
        path: use.path,
        wait,
        holder: {
          value: this.values.get(key) ?? null,
          znode,
          owner,
          address,
          isEnding: isGone && timeoutMs !== null && timeoutMs <= endsSoonMs,
        },
      };
    });
  }
}

function firstWaiting({ queue }: LockUse): string | null {
  const [entry]: QueueEntry[] = waitingIn(queue);
  return entry?.name ?? null;
}

async function createdAt(client: ZooKeeperClient, path: string): Promise<number | null> {
  const stat = await shownStat(client, path);
  return stat === null || stat === 'hidden' ? null : Number(stat.ctime);
}

const monitorOf = perCluster('lockMonitors', (cluster: ClusterSettings) => new LockMonitor(cluster));

/** Monitors a lock that a user viewed, even if the cluster has too many locks to read them all. */
export const followLock = (cluster: ClusterSettings, path: string): void => monitorOf(cluster).note(path);

/** Adds the persistent znodes that were seen in the lock's queue, which a reading of sessions lacks. */
export const withKnownOwnerless = (cluster: ClusterSettings, lock: HeldLock): HeldLock =>
  monitorOf(cluster).withOwnerless(lock);

/** Returns a lookup for the start of a lock's unusually long wait, or null. */
export function longWaits(cluster: ClusterSettings, now: number): (lock: HeldLock) => number | null {
  const since = new Map(
    monitorOf(cluster)
      .list(now)
      .map(({ key, wait }) => [key, wait.since]),
  );
  return (lock) => since.get(lockKeyOf(lock)) ?? null;
}

/** Returns the locks with unusually long waits as last read, and starts any background reads that are due. */
export function waitedLocks(cluster: ClusterSettings, now: number): WaitedLock[] {
  const monitor = monitorOf(cluster);
  monitor.poll(now);
  return monitor.list(now);
}

/** Returns why only the viewed locks can raise alerts, or null if all can. */
export function whyLockAlertsOff(cluster: ClusterSettings): LocalizedText | null {
  const sources = clusterSessions(cluster).current()?.sources ?? [];
  return whyTooManySessions(cluster, regularReadBytesMax) ?? whyEphemeralsIncomplete(sources);
}

/** Returns why the last round did not check this lock, or without a path, not all locks. Returns null if it did. */
export const whyLocksUnchecked = (cluster: ClusterSettings, path?: string): LocalizedText | null =>
  monitorOf(cluster).whyUnchecked(path);

/** Relies on `waitedLocks` to start the reads. */
export const stuckDeadlocks = (cluster: ClusterSettings, now: number): StuckDeadlock[] =>
  monitorOf(cluster).listDeadlocks(now);
