import { setMaxListeners } from 'node:events';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { Fifo } from '@/lib/base/fifo';
import type { ZooKeeperClient } from '@/lib/client/client';
import { callSafely } from '@/lib/client/listeners';
import type { WatchEvent } from '@/lib/client/session-client';
import type { WatchOwner } from '@/lib/client/watch-registry';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath, nodeName, parentPath, pathDepth, relativePath } from '@/lib/protocol/path';
import { readWhenPossible } from './wait-for';

/** A copy of a subtree, kept up to date with one-time watches, which every server version supports. */

export interface CachedNode {
  readonly path: string;
  readonly data: Buffer;
  readonly stat: Stat;
}

/** `node` is the new state or, for `removed`, the last state. */
export interface CacheChange {
  readonly kind: 'added' | 'changed' | 'removed';
  readonly node: CachedNode;
}

export interface CacheOptions {
  /** How many levels below the path are cached: 0 for only the znode, 1 to include its children. Default: all. */
  readonly depth?: number;
  /** Called for znodes that cannot be read. The others are still cached. */
  readonly onFault?: (error: unknown) => void;
}

/** The limit on concurrent reads per cache, so that a large tree does not overload the members. */
const readsMax = 32;
/** The number of watches that are removed per batch. */
const releasesMax = 100;

type Part = 'data' | 'children';

export class Cache implements Disposable {
  private readonly nodes = new Map<string, CachedNode>();
  private readonly names = new Map<string, Set<string>>();
  private readonly owner: WatchOwner = {};
  private readonly controller = new AbortController();
  private readonly changeListeners = new Set<(change: CacheChange) => void>();
  private readonly settledListeners = new Set<() => void>();
  /** The pending reads, as `data:/path` and `children:/path`. */
  private readonly queued = new Set<string>();
  /** The order of `queued`. Finding the first entry of a Set would skip all deleted ones again. */
  private readonly order = new Fifo<string>();
  /** Queued reads whose turn came while the same read was in flight. */
  private readonly deferred = new Set<string>();
  private readonly reading = new Set<string>();
  private readonly depth: number;
  private readonly onFault: (error: unknown) => void;
  private readonly cleanups: (() => void)[];

  constructor(
    private readonly client: ZooKeeperClient,
    readonly path: string,
    { depth = Number.POSITIVE_INFINITY, onFault = () => undefined }: CacheOptions = {},
  ) {
    // Node warns above ten listeners.
    setMaxListeners(2 * readsMax, this.controller.signal);
    this.depth = depth;
    this.onFault = onFault;
    this.cleanups = [
      client.subscriptions.onWatchWithin(path, (event) => this.onEvent(event)),
      client.subscriptions.on('attached', ({ newSession }) => {
        // Read everything again, because members whose data was rolled back send no events.
        if (newSession) for (const known of this.nodes.keys()) this.enqueue(known);
      }),
    ];
    this.enqueue(path);
  }

  get(path: string): CachedNode | null {
    return this.nodes.get(path) ?? null;
  }

  /** Returns the cached children, sorted by name. */
  childrenOf(path: string): CachedNode[] {
    const found = [...(this.names.get(path) ?? [])].sort().map((name) => this.get(joinPath(path, name)));
    return found.filter((node) => node !== null);
  }

  get size(): number {
    return this.nodes.size;
  }

  /** Whether no reads are pending, so that the cache reflects all events received so far. */
  get isSettled(): boolean {
    return this.queued.size === 0 && this.reading.size === 0;
  }

  /** Resolves when no reads are pending. */
  async settled(): Promise<void> {
    while (!this.isSettled && !this.controller.signal.aborted)
      await new Promise<void>((resolve) => {
        const off = this.onSettled(() => {
          off();
          resolve();
        });
      });
  }

  onChange(listener: (change: CacheChange) => void): () => void {
    this.changeListeners.add(listener);
    return () => this.changeListeners.delete(listener);
  }

  /** Calls the listener each time the last pending read completes. Returns a function that unsubscribes. */
  onSettled(listener: () => void): () => void {
    this.settledListeners.add(listener);
    return () => this.settledListeners.delete(listener);
  }

  end(): void {
    if (this.controller.signal.aborted) return;
    this.controller.abort(new Error('the cache was ended'));
    for (const off of this.cleanups) off();
    this.notifySettled();
    void this.release([...new Set([...this.nodes.keys(), ...this.names.keys(), this.path])]);
  }

  [Symbol.dispose](): void {
    this.end();
  }

  private async release(paths: readonly string[]): Promise<void> {
    for (let from = 0; from < paths.length; from += releasesMax)
      await this.client.releaseWatches(this.owner, paths.slice(from, from + releasesMax));
  }

  private onEvent({ type, path }: WatchEvent): void {
    if (path !== this.path && !this.siblingsOf(path)?.has(nodeName(path))) return;
    if (type === 'NodeDeleted') {
      this.forget(path);
      if (path === this.path) this.enqueue(path);
    } else if (type === 'NodeChildrenChanged') this.enqueuePart('children', path);
    else if (type === 'NodeCreated') this.enqueue(path);
    else this.enqueuePart('data', path);
  }

  // --- reading ----------------------------------------------------------------------------------------------------

  private enqueue(path: string): void {
    this.enqueuePart('data', path);
    if (this.depthOf(path) < this.depth) this.enqueuePart('children', path);
  }

  private enqueuePart(part: Part, path: string): void {
    const task = `${part}:${path}`;
    if (!this.queued.has(task)) this.order.push(task);
    this.queued.add(task);
    this.run();
  }

  private run(): void {
    while (this.order.size > 0 && this.reading.size < readsMax) {
      const task = this.order.shift()!;
      if (this.reading.has(task)) this.deferred.add(task);
      else this.start(task);
    }
  }

  private start(task: string): void {
    this.queued.delete(task);
    this.reading.add(task);
    void this.read(task);
  }

  private async read(task: string): Promise<void> {
    const path = task.slice(task.indexOf(':') + 1);
    try {
      if (task.startsWith('data:')) await this.readData(path);
      else await this.readChildren(path);
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) await this.onMissing(path);
      else if (!this.controller.signal.aborted) callSafely(this.onFault, [error], this.client.report);
    }
    this.reading.delete(task);
    if (this.controller.signal.aborted) return;
    if (this.deferred.delete(task)) this.start(task);
    this.run();
    if (this.isSettled) this.notifySettled();
  }

  private async readData(path: string): Promise<void> {
    const { client, owner } = this;
    const options = { signal: this.controller.signal };
    const { data, stat } = (await readWhenPossible(client, () => client.getData(path, owner), options)).value;
    const before = this.nodes.get(path);
    if (before !== undefined && before.stat.czxid !== stat.czxid) this.forget(path);
    const node = { path, data: data === null ? Buffer.alloc(0) : detachedBytes(data), stat };
    const isNew = !this.nodes.has(path);
    this.nodes.set(path, node);
    if (isNew || before?.stat.mzxid !== stat.mzxid) this.notify(isNew ? 'added' : 'changed', node);
  }

  private async readChildren(path: string): Promise<void> {
    const { client, owner } = this;
    const options = { signal: this.controller.signal };
    const { value } = await readWhenPossible(client, () => client.getChildren(path, owner), options);
    const before = this.names.get(path) ?? new Set();
    const names = new Set(value.children);
    this.names.set(path, names);
    for (const name of before) if (!names.has(name)) this.forget(joinPath(path, name));
    for (const name of names) if (!before.has(name)) this.enqueue(joinPath(path, name));
  }

  /** Handles a missing znode. The parent's child watch reports its return; the root needs a watch of its own. */
  private async onMissing(path: string): Promise<void> {
    this.forget(path);
    if (path !== this.path) return;
    const { client, owner } = this;
    const options = { signal: this.controller.signal };
    const found = await readWhenPossible(client, () => client.exists(path, owner), options).catch(() => null);
    if (found !== null && found.value !== null) this.enqueue(path);
  }

  // --- cached state -----------------------------------------------------------------------------------------------

  private depthOf(path: string): number {
    return pathDepth(relativePath(this.path, path));
  }

  private siblingsOf(path: string): Set<string> | undefined {
    return this.names.get(parentPath(path));
  }

  private forget(path: string): void {
    for (const name of this.names.get(path) ?? []) this.forget(joinPath(path, name));
    this.names.delete(path);
    const node = this.nodes.get(path);
    this.nodes.delete(path);
    // So it counts as new if it is recreated before its parent is read.
    if (path !== this.path) this.siblingsOf(path)?.delete(nodeName(path));
    if (node !== undefined) this.notify('removed', node);
  }

  private notify(kind: CacheChange['kind'], node: CachedNode): void {
    for (const listener of this.changeListeners) callSafely(listener, [{ kind, node }], this.client.report);
  }

  private notifySettled(): void {
    for (const listener of this.settledListeners) callSafely(listener, [], this.client.report);
  }
}
