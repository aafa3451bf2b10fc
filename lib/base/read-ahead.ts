import type { Fifo } from './fifo';

/**
 * Loads the next items of a long queue into the CPU's cache. An item that has waited behind a thousand others is no
 * longer there, and the code that handles it would wait for each of its objects in turn. In a short loop over several
 * items, the CPU waits for all of them at once. JavaScript has no prefetch instruction, so the loops read fields.
 */

const itemsAhead = 32;
/** The items of a shorter queue are still in the cache. */
const queuedMin = 64;

/** Reads some fields of an item, changes nothing, and returns an int that depends on them. */
export type Touch<Item> = (item: Item) => number;

export class ReadAhead<Item> {
  /** Has no meaning. It keeps the compiler from removing the reads. */
  sum = 0;
  private left = 0;

  /** Each step gets a loop of its own, and should read only objects that the steps before it have found. */
  constructor(
    private readonly queue: Fifo<Item>,
    private readonly steps: readonly Touch<Item>[],
  ) {}

  /** Call this before each `shift` of the queue. */
  advance(): void {
    if (this.left === 0 && this.queue.size >= queuedMin) this.load();
    if (this.left > 0) this.left -= 1;
  }

  private load(): void {
    let sum = 0;
    for (const touch of this.steps)
      for (let index = 0; index < itemsAhead; index += 1) sum ^= touch(this.queue.at(index)!);
    this.sum = sum;
    this.left = itemsAhead;
  }
}
