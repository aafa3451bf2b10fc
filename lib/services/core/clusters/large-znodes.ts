import 'server-only';
import { nextSequence, sequenceMax, sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { Stat } from '@/lib/protocol/data';
import { knownRequestLimit } from './request-limit';

/** Tracks znodes that are near a limit. It sends no requests, but inspects every Stat that the session receives. */

const nearShare = 0.9;
const trackedMax = 100;

export interface NearLimit {
  readonly path: string;
  readonly kind: 'sequence' | 'value' | 'children';
  readonly value: number;
  readonly limit: number;
  readonly since: number;
}

const nearOf = (kind: NearLimit['kind'], limit: number): number =>
  kind === 'sequence' ? sequenceNearEnd : limit * nearShare;

export class LargeZnodes {
  private readonly near = new Map<string, NearLimit>();
  /** The child count of each list that is near its limit. */
  private readonly listed = new Map<string, number>();

  constructor(private readonly requestLimit: () => number) {}

  /** `listBytes` is the size of the child list, or null if the reply has none. */
  note(path: string, stat: Stat, listBytes: number | null, now = clock.now()): void {
    this.set(path, 'sequence', nextSequence(stat), sequenceMax, now);
    const limit = this.requestLimit();
    this.set(path, 'value', stat.dataLength, limit, now);
    if (listBytes !== null) {
      this.set(path, 'children', listBytes, limit, now);
      if (this.near.has(`children ${path}`)) this.listed.set(path, stat.numChildren);
    } else if (stat.numChildren < (this.listed.get(path) ?? 0) * nearShare) this.forget(path, 'children');
  }

  private set(path: string, kind: NearLimit['kind'], value: number, limit: number, now: number): void {
    // The early return is the usual case and must be cheap: a walk reads millions of Stats.
    const isNear = value >= nearOf(kind, limit);
    if (!isNear && this.near.size === 0) return;
    const key = `${kind} ${path}`;
    const before = this.near.get(key);
    if (!isNear) {
      if (before !== undefined) this.forget(path, kind);
    } else if (before !== undefined || this.near.size < trackedMax)
      this.near.set(key, { path, kind, value, limit, since: before?.since ?? now });
  }

  private forget(path: string, kind: NearLimit['kind']): void {
    this.near.delete(`${kind} ${path}`);
    if (kind === 'children') this.listed.delete(path);
  }

  drop(path: string): void {
    for (const kind of ['sequence', 'value', 'children'] as const) this.forget(path, kind);
  }

  /** Omits znodes that are far from the current request limit, which may have been learned later. */
  list(): NearLimit[] {
    const limit = this.requestLimit();
    return [...this.near.values()]
      .map((one) => (one.kind === 'sequence' ? one : { ...one, limit }))
      .filter(({ kind, value }) => value >= nearOf(kind, limit));
  }
}

export const largeZnodes = perCluster(
  'largeZnodes',
  (cluster: string) => new LargeZnodes(() => knownRequestLimit(cluster)),
);
