import { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { frameOf } from './protocol-request';
import type { OneTimeWatch } from './watch-reads';

/**
 * Tracks a session's watches, to restore them on a new connection. One-time watches are removed when they fire, and the
 * member detects their missed events by zxid. Persistent watches stay, but their missed events are lost, so their users
 * must read again after a reconnection. Paths include the chroot, as on the wire.
 */
export type WatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'persistentRecursive';

/**
 * Any object that identifies the owner of a one-time watch, so that the watch can be removed when no owner needs it.
 * Passing `true` instead sets a watch that stays until it fires.
 */
export type WatchOwner = object;
export type Watching = boolean | WatchOwner;

const everybody: WatchOwner = {};

/** Keeps frames well below jute.maxbuffer. Apache's client splits at the same size. */
const setWatchesBytesMax = 131_072;

type WatchLists = Record<WatchKind, string[]>;

function emptyLists(): WatchLists {
  return { data: [], exist: [], child: [], persistent: [], persistentRecursive: [] };
}

const forEverybody: Set<WatchOwner> = new Set([everybody]);

export class WatchRegistry {
  /** The number of watch requests in flight, by path. */
  private readonly inFlight = new Map<string, number>();
  /** A late reply registers no watch for these owners. */
  private readonly released = new WeakSet<WatchOwner>();
  /** The owners of each watch, by kind and path. */
  private readonly paths: Record<WatchKind, Map<string, Set<WatchOwner>>> = {
    data: new Map(),
    exist: new Map(),
    child: new Map(),
    persistent: new Map(),
    persistentRecursive: new Map(),
  };

  add(kind: WatchKind, path: string, watching: Watching = true): void {
    if (watching === false) return;
    const owner = watching === true ? everybody : watching;
    if (this.released.has(owner)) return;
    const owners = this.paths[kind].get(path);
    // Most watches have no specific owner, and share one set.
    if (owners === undefined)
      this.paths[kind].set(path, owner === everybody ? forEverybody : new Set([owner]));
    else if (owners !== forEverybody) owners.add(owner);
    else if (owner !== everybody) this.paths[kind].set(path, new Set([everybody, owner]));
  }

  has(kind: WatchKind, path: string, owner: WatchOwner): boolean {
    return this.paths[kind].get(path)?.has(owner) === true;
  }

  removeAll(path: string): void {
    for (const kind of Object.keys(this.paths) as WatchKind[]) this.paths[kind].delete(path);
  }

  kindsOn(path: string): WatchKind[] {
    return (Object.keys(this.paths) as WatchKind[]).filter((kind) => this.paths[kind].has(path));
  }

  remove(path: string, kinds: readonly WatchKind[]): void {
    for (const kind of kinds) this.paths[kind].delete(path);
  }

  /** Tracks a watch request in flight. Until it completes, removing the path's watches could remove this one too. */
  async track<Answer>(path: string, asked: Promise<Answer>): Promise<Answer> {
    this.inFlight.set(path, (this.inFlight.get(path) ?? 0) + 1);
    try {
      return await asked;
    } finally {
      const left = this.inFlight.get(path)! - 1;
      if (left === 0) this.inFlight.delete(path);
      else this.inFlight.set(path, left);
    }
  }

  /**
   * Releases an owner, and forgets the watches on the path that have no owner left. Returns their kinds for removal
   * from the member, or none if the path has a persistent watch or a watch request in flight.
   */
  release(owner: WatchOwner, path: string): WatchKind[] {
    this.released.add(owner);
    const free = this.kindsOn(path).filter((kind) => {
      const owners = this.paths[kind].get(path)!;
      return owners.has(owner) && owners.delete(owner) && owners.size === 0;
    });
    for (const kind of free) this.paths[kind].delete(path);
    // Older members remove persistent watches together with the others.
    const hasPersistent = this.kindsOn(path).some((kind) => kind.startsWith('persistent'));
    return this.inFlight.has(path) || hasPersistent ? [] : free;
  }

  clearPersistent(): void {
    this.paths.persistent.clear();
    this.paths.persistentRecursive.clear();
  }

  get hasPersistent(): boolean {
    return this.paths.persistent.size + this.paths.persistentRecursive.size > 0;
  }

  oneTime(): OneTimeWatch[] {
    return (['data', 'exist', 'child'] as const).flatMap((kind) =>
      [...this.paths[kind].keys()].map((path) => ({ kind, path })),
    );
  }

  get size(): number {
    return Object.values(this.paths).reduce((sum, set) => sum + set.size, 0);
  }

  /** Removes the one-time watches that an event of this type consumes. */
  fired(type: number, path: string): void {
    const { data, exist, child } = this.paths;
    if (type === proto.eventTypes.NodeChildrenChanged) {
      child.delete(path);
      return;
    }
    data.delete(path);
    exist.delete(path);
    if (type === proto.eventTypes.NodeDeleted) child.delete(path);
  }

  /** Returns the setWatches frames for a new connection. Uses setWatches2 only for persistent watches. */
  frames(relativeZxid: bigint): Buffer[] {
    const frames: Buffer[] = [];
    let lists = emptyLists();
    let bytes = 0;
    const flush = () => {
      if (bytes > 0) frames.push(encode(relativeZxid, lists));
      lists = emptyLists();
      bytes = 0;
    };
    for (const kind of Object.keys(this.paths) as WatchKind[]) {
      for (const path of this.paths[kind].keys()) {
        lists[kind].push(path);
        bytes += 4 + Buffer.byteLength(path);
        if (bytes >= setWatchesBytesMax) flush();
      }
    }
    flush();
    return frames;
  }
}

function encode(relativeZxid: bigint, lists: WatchLists): Buffer {
  const writer = new JuteWriter();
  const common = {
    relativeZxid,
    dataWatches: lists.data,
    existWatches: lists.exist,
    childWatches: lists.child,
  };
  if (lists.persistent.length === 0 && lists.persistentRecursive.length === 0) {
    proto.setWatches.write(writer, common);
    return frameOf(proto.xids.setWatches, ops.setWatches.code, writer.view());
  }
  proto.setWatches2.write(writer, {
    ...common,
    persistentWatches: lists.persistent,
    persistentRecursiveWatches: lists.persistentRecursive,
  });
  return frameOf(proto.xids.setWatches, ops.setWatches2.code, writer.view());
}
