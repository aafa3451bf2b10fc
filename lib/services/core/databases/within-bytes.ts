/**
 * Returns how many leading rows fit into `bytesMax`. The first row always counts. The driver fetches 100 rows at once,
 * so callers read the sizes before the values.
 */
export function countWithin(rows: readonly { readonly bytes: number | null }[], bytesMax: number): number {
  let total = 0;
  const end = rows.findIndex(({ bytes }, index) => {
    total += bytes ?? 0;
    return index > 0 && total > bytesMax;
  });
  return end < 0 ? rows.length : end;
}

/** Like `countWithin`, for a row with `group_concat(bytes) AS sizes`, which the driver returns much faster than as many rows. */
export function countOfSizesWithin(row: unknown, bytesMax: number): number {
  const sizes = (row as { sizes: string | null }).sizes?.split(',') ?? [];
  return countWithin(
    sizes.map((bytes) => ({ bytes: Number(bytes) })),
    bytesMax,
  );
}
