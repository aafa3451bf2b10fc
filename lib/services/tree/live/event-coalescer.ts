import type { ZnodeEventKind } from '@/lib/api/live';
import type { Stat } from '@/lib/protocol/data';

/**
 * Turns notifications into events, each with a Stat. The first notification for a path triggers a read at once. Those
 * within `windowMs` of a read wait, and are coalesced to one event per kind.
 */
export const windowMs = 200;
/** The limit across all paths of a cluster. Above it, events are sent without a Stat. */
export const readsPerSecondMax = 300;

export interface CoalescedEvent {
  readonly path: string;
  readonly kind: ZnodeEventKind;
  /** One zxid per coalesced notification, oldest first; null if the member sent none. */
  readonly zxids: readonly (bigint | null)[];
  /** Null if the znode is missing, is unreadable, or was not read. */
  readonly stat: Stat | null;
}

export interface CoalescerPorts {
  readonly now: () => number;
  readonly later: (delayMs: number, run: () => void) => void;
  /** Returns null if the znode is missing or unreadable. Never rejects. */
  readonly read: (path: string) => Promise<Stat | null>;
  readonly publish: (event: CoalescedEvent) => void;
}

interface PathState {
  /** In the order of each kind's latest notification. */
  waiting: Map<ZnodeEventKind, (bigint | null)[]>;
  /** A read or a timer is pending for this path. */
  busy: boolean;
  nextReadAt: number;
  /** The Stat from the newest notification, or undefined if it must be read. */
  stat: Stat | null | undefined;
}

export class EventCoalescer {
  private readonly paths = new Map<string, PathState>();
  private tokens = readsPerSecondMax;
  private tokensAt: number;

  constructor(private readonly ports: CoalescerPorts) {
    this.tokensAt = ports.now();
  }

  /** A recorder's notifications include the Stat, so no read is needed. */
  push(path: string, kind: ZnodeEventKind, zxid: bigint | null, stat?: Stat | null): void {
    const state = this.paths.getOrInsert(path, { waiting: new Map(), busy: false, nextReadAt: 0, stat });
    state.stat = stat;
    const zxids = state.waiting.get(kind) ?? [];
    zxids.push(zxid);
    state.waiting.delete(kind);
    state.waiting.set(kind, zxids);
    if (!state.busy) this.schedule(path, state);
  }

  private schedule(path: string, state: PathState): void {
    state.busy = true;
    const delayMs = state.nextReadAt - this.ports.now();
    if (delayMs <= 0) void this.flush(path, state);
    else this.ports.later(delayMs, () => void this.flush(path, state));
  }

  private async flush(path: string, state: PathState): Promise<void> {
    if (state.waiting.size === 0) {
      this.paths.delete(path);
      return;
    }
    state.nextReadAt = this.ports.now() + windowMs;
    const { waiting } = state;
    state.waiting = new Map();
    const onlyDeleted = waiting.size === 1 && waiting.has('deleted');
    const isKnown = state.stat !== undefined || onlyDeleted;
    const stat = isKnown ? (state.stat ?? null) : this.takeToken() ? await this.ports.read(path) : null;
    for (const [kind, zxids] of waiting) {
      this.ports.publish({ path, kind, zxids, stat: kind === 'deleted' ? null : stat });
    }
    this.schedule(path, state);
  }

  private takeToken(): boolean {
    const now = this.ports.now();
    this.tokens = Math.min(
      readsPerSecondMax,
      this.tokens + ((now - this.tokensAt) / 1000) * readsPerSecondMax,
    );
    this.tokensAt = now;
    if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;
  }
}
