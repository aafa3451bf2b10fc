/** Merges lists that are sorted by descending id. Each may be long and slow to scan. Pure. */

/** A row, or the lowest id that was scanned without finding one. Everything that follows has a lower id. */
export type MergeStep<Row> = Row | number;

export interface Merged<Row> {
  readonly rows: Row[];
  /** The cursor for the next page, whose ids are lower than this. Null at the end. */
  readonly next: number | null;
}

/** Returns the highest id that a list may still yield. */
const highest = <Row extends { readonly id: number }>({
  done,
  value,
}: IteratorResult<MergeStep<Row>>): number => {
  if (done === true) return -1;
  return typeof value === 'number' ? value - 1 : (value as Row).id;
};

/** Returns up to `limit` rows, or fewer if time runs out. */
export async function merged<Row extends { readonly id: number }>(
  lists: readonly AsyncGenerator<MergeStep<Row>, void>[],
  limit: number,
  isLate: (found: number) => boolean,
): Promise<Merged<Row>> {
  const rows: Row[] = [];
  const heads = await Promise.all(lists.map((list) => list.next()));
  try {
    for (;;) {
      const ids = heads.map(highest);
      const top = Math.max(-1, ...ids);
      const at = ids.indexOf(top);
      const head = heads[at];
      if (head === undefined || head.done === true) return { rows, next: null };
      const isRow = typeof head.value !== 'number';
      if ((isRow && rows.length === limit) || isLate(rows.length)) return { rows, next: top + 1 };
      if (isRow) rows.push(head.value as Row);
      heads[at] = await lists[at]!.next();
    }
  } finally {
    await Promise.all(lists.map((list) => list.return()));
  }
}
