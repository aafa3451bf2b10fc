import 'server-only';
import { everything } from '@/lib/access/roles';
import pMap from 'p-map';
import { mayWarn, sessionsBytes } from '@/lib/base/readings';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { circlesAmong, type LastingCircle } from './model/circles';
import type { HeldLock } from './model/deadlocks';
import { locksAmong } from './model/ephemerals';
import { isCrowded, longWaitOf, type LongWait } from './model/long-waits';
import { isLine, type QueueEntry } from './model/queue';
import { advance, followUses, keyOf, waitingIn, withOwnerless, type Ages, type LockUse } from './model/uses';
import { joinPath } from '@/lib/protocol/path';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { QuietReads } from '@/lib/services/core/running/quiet-reads';
import { clusterSessions, type SessionReading } from '../sessions/session-reading';
import { ownersAt } from './owners';
import { lockQueuesAt } from './read-queues';
import { shortValue } from './short-value';
import { standing } from './standing';

/**
 * Follows the locks of a cluster, so that one that is stuck is found though nobody looks at locks. Where sessions are few, one reading
 * of them names all locks, every half minute. Elsewhere only locks are followed that somebody looked at. The znodes of a few locks
 * tell since when clients wait.
 */

/** What `cons` of all members and `dump` of one may answer for this: a fifth of what a page may read by itself. */
export const lockReadBytesMax = 200_000;
const everyMs = { looking: 30_000, alone: 60_000 };
/** Locks that seem to be waited for too long are looked at again after this time. */
const againMs = 5_000;
/** Locks whose znodes are looked at together, with seven small reads each. */
const looksMax = 20;
const againMax = 5;
/** Sessions with a shorter timeout end by themselves before anybody could help. */
const endsSoonMs = 60_000;
const concurrency = 4;
/** Some clients wait for a while only, and then let go what they have. */
const circleLeastMs = 40_000;
/** Locks that somebody looked at. */
const knownMax = 20;

export interface WaitedLock {
  readonly key: string;
  readonly path: string;
  readonly wait: LongWait;
  readonly holder: {
    /** The text in its znode, by custom a name. */
    readonly value: string | null;
    readonly znode: string;
    readonly owner: bigint | null;
    readonly address: string | null;
    /** Its client is not heard of any more, and its session ends soon. */
    readonly isEnding: boolean;
  };
}

/** Clients that wait for each other, each at its path for the next one. */
export interface StuckCircle {
  readonly since: number;
  readonly paths: readonly string[];
  readonly clients: readonly string[];
}

class LockWatch {
  private uses = new Map<string, LockUse>();
  private circles: readonly LastingCircle[] = [];
  private readonly values = new Map<string, string | null>();
  private readonly known = new Set<string>();
  private reading: SessionReading | null = null;
  private readAt = -Infinity;
  private lookedAt = -Infinity;
  private readonly reads: QuietReads;

  constructor(private readonly cluster: ClusterSettings) {
    this.reads = new QuietReads(cluster, { event: 'locksNotFollowed', message: 'locks could not be read' });
  }

  /** Somebody looked at this lock. */
  note(path: string): void {
    this.known.delete(path);
    this.known.add(path);
    for (const oldest of this.known) if (this.known.size > knownMax) this.known.delete(oldest);
  }

  private get isConnected(): boolean {
    return clusterSession(this.cluster).view().state === 'connected';
  }

  /** Reads in the background what is due. */
  look(now: number): void {
    if (this.reads.isBusy) return;
    const isEager = this.isConnected || [...this.uses.values()].some((use) => isCrowded(use, this.uses));
    const isDue = now - this.readAt >= (isEager ? everyMs.looking : everyMs.alone);
    const isAgain = now - this.lookedAt >= againMs && this.suspects(now).length > 0;
    if (!isDue && !isAgain) return;
    this.reads.begin(() => (isDue ? this.readAll(now) : this.lookAgain(now)));
  }

  private async readAll(now: number): Promise<void> {
    this.readAt = now;
    const held = (await this.fromSessions(now)) ?? (await this.fromKnown());
    // Members were not read yet, or there is no session.
    if (held === null) return void (this.readAt = -Infinity);
    this.uses = followUses(this.uses, held, clock.now());
    for (const key of this.values.keys()) if (!this.uses.has(key)) this.values.delete(key);
    this.circles = circlesAmong(this.uses);
    const wanted = [...this.uses.values()].filter((use) => this.wantsLook(use));
    wanted.sort((left, right) => waitingIn(right.queue).length - waitingIn(left.queue).length);
    await this.lookAt(wanted.slice(0, looksMax));
  }

  /** A page may have read sessions that are too many to be read for this. */
  private async sessionsNow(now: number): Promise<SessionReading | null> {
    const figures = clusterProber(this.cluster)
      .list()
      .flatMap(({ reading }) => (reading?.up === true ? [reading] : []));
    const isKnown = figures.some(({ connections }) => connections !== null);
    const sessions = clusterSessions(this.cluster);
    if (isKnown && sessionsBytes(figures) <= lockReadBytesMax) return sessions.fresh(now);
    const last = sessions.current();
    return last !== null && mayWarn(last.at, now) ? last : null;
  }

  private async fromSessions(now: number): Promise<HeldLock[] | null> {
    const reading = await this.sessionsNow(now);
    if (reading === null || reading.ephemerals === null) return null;
    this.reading = reading;
    const held = locksAmong(reading.ephemerals, (path) => belowChroot(this.cluster, path));
    return held.map((lock) => withOwnerless(lock, this.uses));
  }

  /** Null where the console has no session, because this would open one. */
  private async fromKnown(): Promise<HeldLock[] | null> {
    if (!this.isConnected) return null;
    const client = clusterSession(this.cluster).use();
    const found = await pMap(this.known, (path) => lockQueuesAt(client, path), { concurrency });
    return found.flat();
  }

  /** Also where nobody seems to wait: the one that seems to hold may wait for a znode that no session owns. */
  private wantsLook(use: LockUse): boolean {
    const [first] = use.queue.entries;
    if (first === undefined || !(isLine(use.queue) || waitingIn(use.queue).length > 0)) return false;
    if (use.ages?.holder === first.name && use.ages.waiting === firstWaiting(use)) return false;
    // Without a session, one is opened only for a holder that many wait for and that was seen twice.
    return this.isConnected || (use.at > use.heldAt && isCrowded(use, this.uses));
  }

  private lookAgain(now: number): Promise<void> {
    return this.lookAt(this.suspects(now).flatMap((key) => this.uses.get(key) ?? []));
  }

  /** Locks that are told, or soon will be. */
  private suspects(now: number): string[] {
    const inCircles = this.circles.flatMap(({ keys }) => keys);
    return [...new Set([...inCircles, ...this.waited(now).map(({ key }) => key)])].slice(0, againMax);
  }

  private async lookAt(uses: readonly LockUse[]): Promise<void> {
    if (uses.length === 0) return;
    this.lookedAt = clock.now();
    const client = clusterSession(this.cluster).use();
    await pMap(uses, (use) => this.lookAtOne(client, use), { concurrency });
    this.circles = circlesAmong(this.uses);
  }

  private async lookAtOne(client: ZooKeeperClient, use: LockUse): Promise<void> {
    const found = await standing(client, use);
    const next = advance(use, found?.queue ?? null, clock.now());
    const key = keyOf(use);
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
    return shortValue(new ValueGate(this.cluster, { reach: everything }), client, path);
  }

  private waited(now: number): { key: string; use: LockUse; wait: LongWait }[] {
    return [...this.uses].flatMap(([key, use]) => {
      const wait = longWaitOf(use, this.uses, now);
      return wait === null ? [] : [{ key, use, wait }];
    });
  }

  /** Clients that wait for each other, by their hosts where these are known. */
  listCircles(now: number): StuckCircle[] {
    const ownerOf = ownersAt(this.reading, now);
    return this.circles
      .filter(({ since }) => now - since >= circleLeastMs)
      .map(({ steps, since }) => ({
        since,
        paths: steps.map(({ path }) => path),
        clients: steps.map(({ session }) => {
          const { address, session: id } = ownerOf(session);
          return address ?? id;
        }),
      }));
  }

  /** Locks that are waited for longer than usual. */
  list(now: number): WaitedLock[] {
    const ownerOf = ownersAt(this.reading, now);
    const steady = this.waited(now).filter(({ wait }) => wait.isSteady);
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

const watchOf = perCluster('lockWatches', (cluster: ClusterSettings) => new LockWatch(cluster));

/** Somebody looks at this lock: it is followed also where the locks of the cluster are too many to read. */
export const followLock = (cluster: ClusterSettings, path: string): void => watchOf(cluster).note(path);

/** Since when a lock is waited for longer than usual; null where it is not. */
export function longWaits(cluster: ClusterSettings, now: number): (lock: HeldLock) => number | null {
  const since = new Map(
    watchOf(cluster)
      .list(now)
      .map(({ key, wait }) => [key, wait.since]),
  );
  return (lock) => since.get(keyOf(lock)) ?? null;
}

/** The locks that are waited for longer than usual, as last read. What is due is read in the background. */
export function waitedLocks(cluster: ClusterSettings, now: number): WaitedLock[] {
  const watch = watchOf(cluster);
  watch.look(now);
  return watch.list(now);
}

/** As `waitedLocks`, which reads what is due. */
export const stuckCircles = (cluster: ClusterSettings, now: number): StuckCircle[] =>
  watchOf(cluster).listCircles(now);
