/** A queue for hot paths, with constant-time `shift` and indexed reads. */
export class Fifo<Item> {
  private items: (Item | undefined)[] = [];
  private head = 0;
  /** Separate from the array's length, because resetting that would reallocate whenever the queue empties. */
  private tail = 0;

  get size(): number {
    return this.tail - this.head;
  }

  push(item: Item): void {
    this.items[this.tail++] = item;
  }

  /** The item at `index` from the head; undefined beyond the end. */
  at(index: number): Item | undefined {
    return this.items[this.head + index];
  }

  get last(): Item | undefined {
    return this.size === 0 ? undefined : this.items[this.tail - 1];
  }

  shift(): Item | undefined {
    if (this.size === 0) return undefined;
    const item = this.items[this.head];
    this.items[this.head] = undefined;
    this.head += 1;
    if (this.head === this.tail) this.tail = this.head = 0;
    else if (this.head >= compactAt && this.head * 2 >= this.tail) {
      this.items = this.items.slice(this.head, this.tail);
      this.tail -= this.head;
      this.head = 0;
    }
    return item;
  }

  pop(): Item | undefined {
    const { last } = this;
    if (this.size > 0) this.items[--this.tail] = undefined;
    return last;
  }

  clear(): void {
    this.items = [];
    this.tail = this.head = 0;
  }

  *[Symbol.iterator](): IterableIterator<Item> {
    for (let index = this.head; index < this.tail; index += 1) yield this.items[index]!;
  }
}

const compactAt = 1024;
