/**
 * Maps paths to slots, using open-addressing hash tables of ints. A lookup reads one cache line of a table and the one
 * path with that hash, and the garbage collector has nothing to trace. The upper bits of the hash select a table. Each
 * table grows separately, so no resize takes long, however many paths there are.
 */

const tableBits = 6;
const tablesCount = 1 << tableBits;
/** An entry is the hash, then the slot plus 1. A second int of 0 marks an empty entry. */
const entryInts = 2;
const entriesFirst = 32;
const prefixesKept = 16_384;

export class PathIndex {
  private readonly tables: Int32Array[] = [];
  private readonly counts = new Int32Array(tablesCount);
  private total = 0;
  /** Caches the slots that `findPrefix` found. A few parents have most children, and the tables exceed the CPU cache. */
  private readonly prefixes = new Int32Array(prefixesKept);
  /** The entries from `addLater` for each table, and the number of ints that they use. */
  private readonly waiting: Int32Array[] = [];
  private readonly waitingInts = new Int32Array(tablesCount);
  /** Odd, so that the multiplication loses no bits. */
  private readonly multiplier: number;

  constructor(
    /** The path of each slot, maintained by the node store. */
    private readonly paths: readonly (string | undefined)[],
    /** Keeps clients from predicting which paths collide. */
    private readonly seed: number,
  ) {
    this.multiplier = (0x0100_0193 + 2 * seed) | 0;
    this.clear();
  }

  get size(): number {
    return this.total;
  }

  clear(): void {
    for (let table = 0; table < tablesCount; table += 1)
      this.tables[table] = new Int32Array(entriesFirst * entryInts);
    this.counts.fill(0);
    this.waiting.length = 0;
    this.waitingInts.fill(0);
    this.total = 0;
  }

  /**
   * Hashes the code units at even and odd positions into two numbers, which the CPU computes in parallel, and mixes
   * them with MurmurHash3's finalizer. A unit has 16 bits and the multiplier is secret, so a difference between two
   * units spreads to bits that no later unit can cancel. Nobody can construct colliding paths without the seed.
   */
  hash(path: string, length = path.length): number {
    const { seed, multiplier } = this;
    let even = seed ^ length;
    let odd = ~seed;
    let at = 0;
    for (; at + 1 < length; at += 2) {
      even = Math.imul(even ^ path.charCodeAt(at), multiplier);
      odd = Math.imul(odd ^ path.charCodeAt(at + 1), multiplier);
      even ^= even >>> 15;
      odd ^= odd >>> 15;
    }
    if (at < length) even = Math.imul(even ^ path.charCodeAt(at), multiplier);
    let hash = even ^ Math.imul(odd, 0x9e37_79b1);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2_ae35);
    return hash ^ (hash >>> 16);
  }

  /** Returns the path's slot, or −1. `hash` is the path's hash. */
  find(path: string, hash: number): number {
    const table = this.tables[hash >>> (32 - tableBits)]!;
    const end = table.length - 1;
    for (let at = (hash << 1) & end; ; at = (at + entryInts) & end) {
      const slot = table[at + 1]! - 1;
      if (slot < 0 || (table[at] === hash && this.paths[slot] === path)) return slot;
    }
  }

  /** Like `find` for the first `length` characters of `path`, without creating a substring. */
  findPrefix(path: string, length: number): number {
    const hash = this.hash(path, length);
    const bucket = hash & (prefixesKept - 1);
    const cached = this.prefixes[bucket]!;
    const known = this.paths[cached];
    if (known !== undefined && isPrefix(known, path, length)) return cached;
    const table = this.tables[hash >>> (32 - tableBits)]!;
    const end = table.length - 1;
    for (let at = (hash << 1) & end; ; at = (at + entryInts) & end) {
      const slot = table[at + 1]! - 1;
      if (slot < 0) return slot;
      if (table[at] === hash && isPrefix(this.paths[slot]!, path, length))
        return (this.prefixes[bucket] = slot);
    }
  }

  /** The path of `slot` must be new. */
  add(hash: number, slot: number): void {
    const number = hash >>> (32 - tableBits);
    put(this.withRoom(number, 1), hash, slot + 1);
  }

  /** Counts `added` new entries for a table, grows it if necessary, and returns it. */
  private withRoom(number: number, added: number): Int32Array {
    const count = (this.counts[number] = this.counts[number]! + added);
    this.total += added;
    const table = this.tables[number]!;
    let ints = table.length;
    while (count * 2 * entryInts > ints) ints *= 2;
    return ints === table.length ? table : (this.tables[number] = grown(table, ints));
  }

  /** Like `add`, but the slot can be found only after `addWaiting`. */
  addLater(hash: number, slot: number): void {
    const number = hash >>> (32 - tableBits);
    const at = this.waitingInts[number]!;
    let list = (this.waiting[number] ??= new Int32Array(entryInts));
    if (at === list.length) {
      const longer = new Int32Array(at * 2);
      longer.set(list);
      list = this.waiting[number] = longer;
    }
    list[at] = hash;
    list[at + 1] = slot;
    this.waitingInts[number] = at + entryInts;
  }

  /**
   * Fills the tables one at a time, so that each grows once and stays in the CPU cache. Returns −1, or a slot whose
   * path is a duplicate. In that case the index is unusable until it is cleared.
   */
  addWaiting(): number {
    const { paths } = this;
    for (const [number, ints] of this.waitingInts.entries()) {
      if (ints === 0) continue;
      const list = this.waiting[number]!;
      const table = this.withRoom(number, ints / entryInts);
      const end = table.length - 1;
      for (let index = 0; index < ints; index += entryInts) {
        const hash = list[index]!;
        const slot = list[index + 1]!;
        let at = (hash << 1) & end;
        for (; table[at + 1] !== 0; at = (at + entryInts) & end)
          if (table[at] === hash && paths[table[at + 1]! - 1] === paths[slot]) return slot;
        table[at] = hash;
        table[at + 1] = slot + 1;
      }
    }
    this.waiting.length = 0;
    this.waitingInts.fill(0);
    return -1;
  }

  /** Removes an existing entry, and shifts back the later entries that it had displaced. */
  remove(hash: number, slot: number): void {
    const number = hash >>> (32 - tableBits);
    const table = this.tables[number]!;
    const end = table.length - 1;
    let free = (hash << 1) & end;
    while (table[free + 1] !== slot + 1) free = (free + entryInts) & end;
    for (let at = (free + entryInts) & end; table[at + 1] !== 0; at = (at + entryInts) & end) {
      const home = (table[at]! << 1) & end;
      // Compare the entry's distance from its home position with its distance from the free one.
      if (((at - home) & end) < ((at - free) & end)) continue;
      table[free] = table[at]!;
      table[free + 1] = table[at + 1]!;
      free = at;
    }
    table[free + 1] = 0;
    this.counts[number] = this.counts[number]! - 1;
    this.total -= 1;
  }
}

function isPrefix(known: string, path: string, length: number): boolean {
  if (known.length !== length) return false;
  for (let at = 0; at < length; at += 1) if (known.charCodeAt(at) !== path.charCodeAt(at)) return false;
  return true;
}

function put(table: Int32Array, hash: number, slotPlusOne: number): void {
  const end = table.length - 1;
  let at = (hash << 1) & end;
  while (table[at + 1] !== 0) at = (at + entryInts) & end;
  table[at] = hash;
  table[at + 1] = slotPlusOne;
}

function grown(table: Int32Array, ints: number): Int32Array {
  // A new page that is read before it is written costs two page faults instead of one.
  const larger = new Int32Array(ints).fill(0);
  for (let at = 0; at < table.length; at += entryInts)
    if (table[at + 1] !== 0) put(larger, table[at]!, table[at + 1]!);
  return larger;
}
