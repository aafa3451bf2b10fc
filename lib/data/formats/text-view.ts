/** A stored text in which some escapes are decoded, with the way back to stored offsets. Pure. */

export interface Range {
  readonly start: number;
  readonly end: number;
}

/** A stored range that reads as another text. One of the two can be empty. */
export interface Escape extends Range {
  readonly text: string;
}

/** The number of leading items that pass the test. The others must all fail it. */
export function countWhile<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class TextView {
  readonly text: string;
  /** Where each escape ends in `text`. */
  private readonly ends: number[] = [];

  /** The escapes are in order. */
  constructor(
    source: string,
    readonly escapes: readonly Escape[],
  ) {
    let text = '';
    let done = 0;
    for (const escape of escapes) {
      text += source.slice(done, escape.start) + escape.text;
      this.ends.push(text.length);
      done = escape.end;
    }
    this.text = text + source.slice(done);
  }

  /** Where the character at an index of `text` is stored. */
  storedAt(index: number): Range {
    const count = countWhile(this.ends, (end) => end <= index);
    const start = index - (this.ends[count - 1] ?? 0) + (this.escapes[count - 1]?.end ?? 0);
    const next = this.escapes[count];
    return next !== undefined && start >= next.start ? next : { start, end: start + 1 };
  }

  /** The index in `text` of a stored offset. */
  indexAt(offset: number): number {
    const count = countWhile(this.escapes, ({ end }) => end <= offset);
    return offset - (this.escapes[count - 1]?.end ?? 0) + (this.ends[count - 1] ?? 0);
  }

  /** The escapes that overlap a stored range. */
  escapesIn(range: Range): readonly Escape[] {
    return this.escapes.slice(
      countWhile(this.escapes, ({ end }) => end <= range.start),
      countWhile(this.escapes, ({ start }) => start < range.end),
    );
  }
}
