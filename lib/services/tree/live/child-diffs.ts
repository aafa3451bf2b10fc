/**
 * Finds the children that were added to or removed from a watched znode, because a notification does not name them.
 * A user who sees only the children with a prefix must not learn when others change. All streams share the reads.
 */

export interface ChildDiffPorts {
  /** Returns null if the list cannot be read. Never rejects. */
  readonly list: (path: string) => Promise<readonly string[] | null>;
  readonly publish: (path: string, changed: readonly string[]) => void;
}

interface FollowedList {
  readonly streams: Set<string>;
  names: ReadonlySet<string>;
  /** Resolves after the first read. */
  readonly ready: Promise<void>;
  /** Resolves after the last requested read. */
  reading: Promise<void>;
  /** A read is requested and has not begun. */
  isDue: boolean;
}

export class ChildDiffs {
  private readonly lists = new Map<string, FollowedList>();

  constructor(private readonly ports: ChildDiffPorts) {}

  /** Replaces the paths of a stream. Every change after this resolves is reported. */
  async follow(stream: string, paths: readonly string[]): Promise<void> {
    for (const [path, { streams }] of this.lists) {
      if (!paths.includes(path)) streams.delete(stream);
      if (streams.size === 0) this.lists.delete(path);
    }
    const lists = paths.map((path) => this.lists.get(path) ?? this.start(path));
    for (const { streams } of lists) streams.add(stream);
    await Promise.all(lists.map(({ ready }) => ready));
  }

  /** Reads the list again, if a stream follows it. */
  refresh(path: string): void {
    const list = this.lists.get(path);
    if (list === undefined || list.isDue) return;
    list.isDue = true;
    list.reading = list.reading.then(() => this.compare(path, list));
  }

  refreshAll(): void {
    for (const path of this.lists.keys()) this.refresh(path);
  }

  private start(path: string): FollowedList {
    const ready = this.ports.list(path).then((names) => {
      list.names = new Set(names);
    });
    const list: FollowedList = { streams: new Set(), names: new Set(), ready, reading: ready, isDue: false };
    this.lists.set(path, list);
    return list;
  }

  private async compare(path: string, list: FollowedList): Promise<void> {
    list.isDue = false;
    const names = await this.ports.list(path);
    if (names === null) return;
    const before = list.names;
    const after = new Set(names);
    list.names = after;
    const added = names.filter((name) => !before.has(name));
    const removed = [...before].filter((name) => !after.has(name));
    if (added.length + removed.length > 0) this.ports.publish(path, [...added, ...removed]);
  }
}
