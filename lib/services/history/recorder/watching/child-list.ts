import type { Stat } from '@/lib/protocol/data';

/**
 * The children of a znode that one-time watches follow. Its `cversion` counts every creation and deletion of a child.
 * Those that no read has found are missed. Keeper's also counts writes, so there only the names and `pzxid` show them. Pure.
 */
export class ChildList {
  readonly czxid: bigint;
  /** Children were deleted before its first list. */
  readonly beginsLate: boolean;
  names: readonly string[];
  /** A lower bound for the time of the changes since the last list. Null if there are none. */
  changedMs: number | null = null;
  /** The same for the changes that lists have counted and no read has found yet. */
  countedMs: number | null = null;
  private cversion: number;
  private pzxid: bigint;
  /** Negative while reads are ahead of the last list. */
  private unexplained = 0;
  /** The children that existed when they were last read, each with a zxid from their creation on. */
  private readonly found: Map<string, bigint>;
  /** The new children that a list had, and that wait to be read. */
  private readonly announced = new Set<string>();
  /** The children whose own watch has reported a creation since this list began. */
  private readonly reported = new Set<string>();

  constructor(
    { czxid, cversion, pzxid }: Pick<Stat, 'czxid' | 'cversion' | 'pzxid'>,
    names: readonly string[],
    private readonly isKeeper: boolean,
  ) {
    this.czxid = czxid;
    this.beginsLate = !isKeeper && cversion > names.length;
    this.pzxid = pzxid;
    this.cversion = cversion;
    this.names = names;
    this.found = new Map(names.map((name) => [name, pzxid]));
  }

  get isOwing(): boolean {
    return this.unexplained > 0;
  }

  /** Whether the rows of its known children explain everything, once the znode itself is deleted. */
  get endsComplete(): boolean {
    return this.changedMs === null && this.unexplained <= this.found.size + 2 * this.announced.size;
  }

  /** Returns the children in which the list differs from the reads. */
  update({ cversion, pzxid }: Stat, names: readonly string[]): { added: string[]; removed: string[] } {
    const listed = new Set(names);
    const differing =
      names.length + this.names.length - 2 * this.names.filter((one) => listed.has(one)).length;
    this.unexplained += this.isKeeper
      ? differing || (pzxid === this.pzxid ? 0 : 2)
      : cversion - this.cversion;
    this.cversion = cversion;
    this.pzxid = pzxid;
    this.names = names;
    return {
      added: names.filter((name) => !this.found.has(name)),
      removed: [...this.found.keys()].filter((name) => !listed.has(name)),
    };
  }

  announce(name: string): void {
    this.announced.add(name);
  }

  onCreated(name: string): void {
    this.reported.add(name);
  }

  /** Call this before `onRead` if the child came and went, and gets a row for that. */
  onBrief(name: string): void {
    if (this.reported.delete(name)) this.announced.add(name);
  }

  /** `czxid` is null if the child does not exist. */
  onRead(name: string, czxid: bigint | 'hidden' | null): void {
    const known = this.found.get(name);
    const wasAnnounced = this.announced.delete(name);
    if (czxid !== null) this.reported.delete(name);
    if (czxid === null) {
      this.unexplained -= this.found.delete(name) ? 1 : 2 * Number(wasAnnounced);
    } else if (known === undefined || (czxid !== 'hidden' && czxid > known)) {
      this.unexplained -= known === undefined ? 1 : 2;
      this.found.set(name, czxid === 'hidden' ? this.czxid : czxid);
    }
  }

  /** Returns the number of missed changes once. Each child that waits to be read may explain two. */
  takeMissed(waiting: number): number {
    const missed = Math.max(0, this.unexplained - 2 * waiting);
    this.unexplained -= missed;
    return missed;
  }
}
