type Listener = (...given: never[]) => unknown;

interface Entry {
  readonly order: number;
  readonly listener: Listener;
}

/**
 * Listeners by topic. Each waiting request and recipe has some, so removal takes constant time here. An EventEmitter
 * would search its whole list.
 */
export class Subscriptions {
  private readonly byTopic = new Map<string | symbol, Set<Entry>>();
  private added = 0;

  /** Returns a function that unsubscribes. */
  add(topic: string, listener: Listener): () => void {
    const entry = { order: this.added++, listener };
    const entries = this.byTopic.get(topic) ?? new Set();
    this.byTopic.set(topic, entries.add(entry));
    return () => {
      if (entries.delete(entry) && entries.size === 0) this.byTopic.delete(topic);
    };
  }

  /** Returns the current listeners of the topics, in the order in which they were added. */
  of(topics: readonly (string | symbol)[]): Listener[] {
    const found: Entry[] = [];
    for (const topic of topics) for (const entry of this.byTopic.get(topic) ?? []) found.push(entry);
    return found.sort((one, other) => one.order - other.order).map(({ listener }) => listener);
  }
}

/** The topics of a watch event: `watch` for all events, and the root of each subtree that contains the path. */
export function watchTopics(path: string): string[] {
  const topics = ['watch', '/'];
  for (let end = path === '/' ? 0 : path.length; end > 0; end = path.lastIndexOf('/', end - 1))
    topics.push(path.slice(0, end));
  return topics;
}
