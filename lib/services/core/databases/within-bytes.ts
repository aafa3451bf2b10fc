/** Returns how many leading rows fit into `bytesMax`. The first row always counts. */
export function countWithin(rows: readonly { readonly bytes: number | null }[], bytesMax: number): number {
  let total = 0;
  const end = rows.findIndex(({ bytes }, index) => {
    total += bytes ?? 0;
    return index > 0 && total > bytesMax;
  });
  return end < 0 ? rows.length : end;
}
