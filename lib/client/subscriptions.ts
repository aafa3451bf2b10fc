import type { SessionStatus, WatchEvent } from './session-status';

export type Listener = (...given: unknown[]) => unknown;

interface Events {
  readonly status: SessionStatus;
  readonly attached: { readonly newSession: boolean };
  readonly overdue: undefined;
}

interface Entry {
  readonly order: number;
  readonly listener: Listener;
}

/**
 * The library's own listeners. Each waiting request and recipe has some, so removal takes constant time here. An
 * EventEmitter would search its whole list.
 */
export class Subscriptions {
  private readonly byTopic = new Map<string | symbol, Set<Entry>>();
  private added = 0;

  /** Returns a function that unsubscribes. */
  on<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): () => void {
    return this.add(name, listener as Listener);
  }

  /** Reports the watch events of one znode and its descendants, at no cost to other events. */
  onWatchWithin(path: string, listener: (event: WatchEvent) => void): () => void {
    return path.startsWith('/') ? this.add(path, listener as Listener) : () => undefined;
  }

  private add(topic: string, listener: Listener): () => void {
    const entry = { order: this.added++, listener };
    const entries = this.byTopic.getOrInsertComputed(topic, () => new Set()).add(entry);
    return () => {
      if (entries.delete(entry) && entries.size === 0) this.byTopic.delete(topic);
    };
  }

  /** Returns the current listeners of an event, in the order in which they were added. */
  of(name: string | symbol, event: unknown): Listener[] {
    const topics = name === 'watch' ? watchTopics((event as WatchEvent).path) : [name];
    const found: Entry[] = [];
    for (const topic of topics) for (const entry of this.byTopic.get(topic) ?? []) found.push(entry);
    return found.sort((one, other) => one.order - other.order).map(({ listener }) => listener);
  }
}

/** The topics of a watch event: the root of each subtree that contains the path. */
function watchTopics(path: string): string[] {
  const topics = ['/'];
  for (let end = path === '/' ? 0 : path.length; end > 0; end = path.lastIndexOf('/', end - 1))
    topics.push(path.slice(0, end));
  return topics;
}
