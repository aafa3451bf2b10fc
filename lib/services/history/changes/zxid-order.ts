import type { ChangeRow } from '@/lib/api/changes';

/** Sorts rows by zxid. The console timestamps its change when sending it, but another may commit first. Pure. */

/** Rows that are further apart may belong to different ensembles. */
const nearMs = 60_000;

function isEarlier(row: ChangeRow, than: ChangeRow): boolean {
  const isPlaced = ({ zxid, items, recorded }: ChangeRow): boolean =>
    typeof zxid === 'string' && items === null && (recorded?.since ?? null) === null;
  if (!isPlaced(row) || !isPlaced(than) || Math.abs(row.at - than.at) > nearMs) return false;
  return BigInt(row.zxid!) < BigInt(than.zxid!);
}

/** Sorts newest first. Rows without their own transaction keep their position. */
export function inZxidOrder(rows: readonly ChangeRow[]): ChangeRow[] {
  const sorted: ChangeRow[] = [];
  for (const row of rows) sorted.splice(sorted.findLastIndex((above) => !isEarlier(above, row)) + 1, 0, row);
  return sorted;
}
