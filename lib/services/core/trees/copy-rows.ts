import 'server-only';
import type { Acl, Stat } from '@/lib/protocol/data';
import { rowInt, rowInts, rowLong, type CopyWalkOptions } from '@/lib/protocol/tree-copy';
import type { CopyLink, Reply } from './copy-link';

/** Steps through the znodes of one batch from the copy. */
export class CopyRows {
  readonly acls: readonly (readonly Acl[])[];
  private readonly ints: Int32Array;
  private readonly longs: BigInt64Array;
  private readonly names: string;
  private readonly body: Buffer;
  private at = -rowInts;
  private nameStart = 0;
  private nameEnd = 0;
  private valueEnd: number;
  private valueLength = 0;

  constructor(
    { count, nameBytes, acls, body }: Reply<'next'>,
    /** The position in the walk of the batch's first znode. */
    private readonly firstPosition: number,
  ) {
    this.acls = acls;
    this.body = body;
    this.ints = new Int32Array(body.buffer, body.byteOffset, count * rowInts);
    this.longs = new BigInt64Array(body.buffer, body.byteOffset, (count * rowInts) / 2);
    this.valueEnd = this.ints.byteLength + nameBytes;
    this.names = body.toString('utf8', this.ints.byteLength, this.valueEnd);
  }

  /** Moves to the next znode. Returns false at the end. */
  next(): boolean {
    const { ints } = this;
    const at = (this.at += rowInts);
    if (at >= ints.length) return false;
    this.nameStart = this.nameEnd;
    this.nameEnd += ints[at + rowInt.nameLength]!;
    this.valueLength = ints[at + rowInt.dataLength]!;
    if (this.valueLength > 0) this.valueEnd += this.valueLength;
    return true;
  }

  get position(): number {
    return this.firstPosition + this.at / rowInts;
  }

  get depth(): number {
    return this.ints[this.at + rowInt.depth]!;
  }

  get aclIndex(): number {
    return this.ints[this.at + rowInt.acl]!;
  }

  get alike(): number {
    return this.ints[this.at + rowInt.alike]!;
  }

  name(): string {
    return this.names.slice(this.nameStart, this.nameEnd);
  }

  /** Only for a walk with values. */
  value(): Buffer | null {
    return this.valueLength < 0 ? null : this.body.subarray(this.valueEnd - this.valueLength, this.valueEnd);
  }

  stat(): Stat {
    const { ints, longs, at } = this;
    const first = at >> 1;
    return {
      czxid: longs[first + rowLong.czxid]!,
      mzxid: longs[first + rowLong.mzxid]!,
      ctime: longs[first + rowLong.ctime]!,
      mtime: longs[first + rowLong.mtime]!,
      version: ints[at + rowInt.version]!,
      cversion: ints[at + rowInt.cversion]!,
      aversion: ints[at + rowInt.aversion]!,
      ephemeralOwner: longs[first + rowLong.ephemeralOwner]!,
      dataLength: Math.max(this.valueLength, 0),
      numChildren: ints[at + rowInt.numChildren]!,
      pzxid: longs[first + rowLong.pzxid]!,
    };
  }
}

let lastWalk = 0;

/** Yields the batches of a walk. The other process prepares the next ones while the caller works on this one. */
export async function* copyRows(
  link: CopyLink,
  request: CopyWalkOptions,
  skipped: () => number | null,
): AsyncGenerator<CopyRows> {
  const walk = (lastWalk += 1);
  const next = () => link.ask({ type: 'next', walk, skipped: skipped() });
  void link.ask({ type: 'walk', walk, ...request });
  try {
    const ahead = [next()];
    for (let position = 0; ;) {
      const batch = await ahead.shift()!;
      while (!batch.isLast && ahead.length < 2) ahead.push(next());
      yield new CopyRows(batch, position);
      if (batch.isLast) return;
      position += batch.count;
    }
  } finally {
    void link.ask({ type: 'end', walk });
  }
}
