import type { ChangeRow } from '@/lib/api/changes';

/** Ids follow the time, and the console dates its own change when it sends it. Another client's may be committed first. Pure. */

/** Rows that are further apart may be of different ensembles. */
const nearMs = 60_000;

function isEarlier(row: ChangeRow, than: ChangeRow): boolean {
  const isPlaced = ({ zxid, items, recorded }: ChangeRow): boolean =>
    typeof zxid === 'string' && items === null && (recorded?.since ?? null) === null;
  if (!isPlaced(row) || !isPlaced(than) || Math.abs(row.at - than.at) > nearMs) return false;
  return BigInt(row.zxid!) < BigInt(than.zxid!);
}

/** Newest first. Rows without a transaction of their own stay where they are. */
export function inZxidOrder(rows: readonly ChangeRow[]): ChangeRow[] {
  const sorted: ChangeRow[] = [];
  for (const row of rows) sorted.splice(sorted.findLastIndex((above) => !isEarlier(above, row)) + 1, 0, row);
  return sorted;
}
