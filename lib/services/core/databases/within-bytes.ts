/**
 * How many of the first rows hold at most so many bytes together; the first always counts. The driver reads 100 rows at once, so
 * sizes are read before values.
 */
export function countWithin(rows: readonly { readonly bytes: number | null }[], bytesMax: number): number {
  let held = 0;
  const end = rows.findIndex(({ bytes }, index) => {
    held += bytes ?? 0;
    return index > 0 && held > bytesMax;
  });
  return end < 0 ? rows.length : end;
}
