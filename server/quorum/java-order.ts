/**
 * Sorts keys in the iteration order of a Java HashMap with Long keys. Apache writes server, group and weight lines in
 * that order, and members compare the texts. For ids below 12 the order is ascending.
 */
export function javaHashOrder(keys: Iterable<number>): number[] {
  const ascending = [...keys].sort((left, right) => left - right);
  let buckets = 16;
  while (ascending.length > buckets * 0.75) buckets *= 2;
  return ascending.sort((left, right) => bucketOf(left, buckets) - bucketOf(right, buckets));
}

/** Long.hashCode XORs the halves, and HashMap does so again. Below 2^16, neither changes the value. */
function bucketOf(key: number, buckets: number): number {
  const wide = BigInt.asUintN(64, BigInt(key));
  const hash = Number(BigInt.asUintN(32, wide ^ (wide >> 32n)));
  return (hash ^ (hash >>> 16)) & (buckets - 1);
}
