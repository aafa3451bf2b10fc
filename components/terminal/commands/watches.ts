import type { WatchTarget, ZnodeEvent, ZnodeEventKind } from '@/lib/api/live';
import { watchKey, type LiveClient } from '@/lib/queries/live-client';
import { coveredBy } from '@/lib/queries/live-feed';
import { pause } from '@/lib/queries/pause';
import { TerminalRefusal, type Output, type WatchKind } from './context';
import { linkTo } from './output';

/** The events of each watch kind. Watches use the tab's event stream, so all users share one watch per path. */

const reported = {
  data: ['created', 'deleted', 'dataChanged'],
  children: ['deleted', 'childrenChanged'],
  persistent: ['created', 'deleted', 'dataChanged', 'childrenChanged'],
  persistentRecursive: ['created', 'deleted', 'dataChanged'],
} as const satisfies Record<WatchKind, readonly ZnodeEventKind[]>;

interface Watch {
  readonly kind: WatchKind;
  readonly target: WatchTarget;
  readonly end: () => void;
}

const watchesMax = 50;
const activationTimeoutMs = 20_000;

export class Watches {
  prints = true;
  private readonly all = new Map<string, Watch>();

  constructor(
    private readonly cluster: string,
    private readonly live: LiveClient,
    private readonly print: (output: Output) => void,
  ) {
    live.subscribe((message) => {
      if (message.kind === 'znode') this.fire(message.event);
      const isGap = message.kind === 'dropped' || message.kind === 'resync';
      if (isGap && this.all.size > 0 && this.prints) print({ note: 'missed' });
    });
  }

  /** Resolves when the watch is set, with a function that removes it. */
  async add(path: string, kind: WatchKind, signal: AbortSignal): Promise<() => void> {
    const key = `${kind} ${path}`;
    if (this.all.has(key)) return () => undefined;
    if (this.all.size >= watchesMax)
      throw new TerminalRefusal({ note: 'manyWatches', values: { limit: watchesMax } });
    const target: WatchTarget = { path, mode: kind === 'persistentRecursive' ? 'subtree' : 'node' };
    const release = this.live.watch([target]);
    await this.waitUntilActive(target, signal).catch((error: unknown) => {
      release();
      throw error;
    });
    const end = (): void => {
      this.all.delete(key);
      release();
    };
    this.all.set(key, { kind, target, end });
    return end;
  }

  /** Returns false if there was no such watch. */
  remove(path: string, wanted: WatchKind | 'any'): boolean {
    const found = [...this.all.values()].filter(
      ({ kind, target }) => target.path === path && (wanted === 'any' || kind === wanted),
    );
    for (const { end } of found) end();
    return found.length > 0;
  }

  private async waitUntilActive(target: WatchTarget, signal: AbortSignal): Promise<void> {
    for (const until = Date.now() + activationTimeoutMs; Date.now() < until;) {
      signal.throwIfAborted();
      const { active = false, reason = null } = this.live.getState().watches.get(watchKey(target)) ?? {};
      if (active) return;
      if (reason !== null) throw new TerminalRefusal({ note: 'notWatched', values: { reason } });
      await pause(50);
    }
    throw new TerminalRefusal({ note: 'noStream' });
  }

  private fire({ kind: what, path, folded }: ZnodeEvent): void {
    const fired = [...this.all.values()].filter(
      ({ kind, target }) => coveredBy([target], path) && reported[kind].some((one) => one === what),
    );
    for (const { kind, end } of fired) if (kind === 'data' || kind === 'children') end();
    if (fired.length === 0 || !this.prints) return;
    const type = `Node${what[0]!.toUpperCase()}${what.slice(1)}`;
    this.print({
      text: [
        `WatchedEvent state:SyncConnected type:${type} path:`,
        linkTo(this.cluster, path),
        folded > 0 ? ` (+${folded})` : '',
      ],
    });
  }
}
