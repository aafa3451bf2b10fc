import type { Stat } from '@/lib/protocol/data';

/** The cache of a large installation has a hundred thousand Stats and values, which take twice the memory as decoded. */

/** A larger value has a buffer of its own, so that a small one cannot keep it alive. */
const packedMax = 1_024;

/** Equal ids and times share one bigint. */
export function compactStat(stat: Stat): Stat {
  const { czxid, ctime } = stat;
  return {
    czxid,
    mzxid: stat.mzxid === czxid ? czxid : stat.mzxid,
    pzxid: stat.pzxid === czxid ? czxid : stat.pzxid,
    ctime,
    mtime: stat.mtime === ctime ? ctime : stat.mtime,
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner: stat.ephemeralOwner === 0n ? 0n : stat.ephemeralOwner,
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  };
}

/** Copies values out of their replies. The small ones share one buffer. */
export function compactValues(values: readonly Uint8Array[]): Uint8Array[] {
  const small = values.filter(({ length }) => length <= packedMax);
  const buffer = new Uint8Array(small.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  return values.map((value) => {
    if (value.length > packedMax) return new Uint8Array(value);
    buffer.set(value, end);
    end += value.length;
    return buffer.subarray(end - value.length, end);
  });
}
