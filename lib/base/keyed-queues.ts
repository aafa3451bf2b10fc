import { Fifo } from './fifo';

/** One queue per key. An empty queue takes no memory. */
export class KeyedQueues<Key, Item> {
  private readonly queues = new Map<Key, Fifo<Item>>();

  push(key: Key, item: Item): void {
    this.queues.getOrInsertComputed(key, () => new Fifo()).push(item);
  }

  first(key: Key): Item | undefined {
    return this.queues.get(key)?.at(0);
  }

  all(key: Key): Iterable<Item> {
    return this.queues.get(key) ?? [];
  }

  shift(key: Key): Item | undefined {
    const queue = this.queues.get(key);
    if (queue?.size === 1) this.queues.delete(key);
    return queue?.shift();
  }

  clear(): void {
    this.queues.clear();
  }
}
