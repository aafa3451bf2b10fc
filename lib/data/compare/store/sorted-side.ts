import type { ScratchFile } from '@/lib/data/backup/scratch-file';
import {
  ChunkBuilder,
  headerBytes,
  sizeBeforeValue,
  StoredNode,
  type SideNode,
  type SortedChunk,
} from './records';

/**
 * An external merge sort of the znodes of a comparison. Each side is written as sorted chunks, which are merged while
 * they are read. So the sides may list their znodes in any order, and may be larger than the memory.
 */

/** The memory for reading the chunks of one side, and the limits of a single read. */
const buffersBytes = 8 * 1_048_576;
const readBytes = { min: 4_096, max: 131_072 };
/** The limits of a batch of pairs. */
const batchPairs = 500;
const batchBytes = 1_048_576;

interface Span {
  readonly start: number;
  readonly end: number;
}

class ChunkReader {
  node: StoredNode;
  private buffer: Buffer = Buffer.alloc(0);
  private bufferStart = 0;

  constructor(
    private readonly file: ScratchFile,
    private readonly span: Span,
    private readonly bufferBytes: number,
  ) {
    this.node = this.read(span.start);
  }

  /** Returns false at the end of the chunk. */
  advance(): boolean {
    const next = this.node.position + this.node.size;
    if (next < this.span.end) this.node = this.read(next);
    return next < this.span.end;
  }

  private read(position: number): StoredNode {
    this.load(position, headerBytes);
    this.load(position, sizeBeforeValue(this.buffer, position - this.bufferStart));
    return new StoredNode(this.file, position, this.buffer, position - this.bufferStart);
  }

  /** Never overwrites the buffer, because earlier nodes refer to it. */
  private load(position: number, length: number): void {
    if (position + length <= this.bufferStart + this.buffer.length) return;
    this.buffer = this.file.read(
      position,
      Math.min(this.span.end - position, Math.max(length, this.bufferBytes)),
    );
    this.bufferStart = position;
  }
}

/** Records with equal keys are returned in the order in which they were written. */
const isBefore = ({ node: one }: ChunkReader, { node: other }: ChunkReader): boolean =>
  one.key < other.key || (one.key === other.key && one.position < other.position);

class Merge {
  /** A binary heap. */
  private readonly readers: ChunkReader[];

  constructor(file: ScratchFile, chunks: readonly Span[]) {
    const bytes = Math.max(readBytes.min, Math.min(readBytes.max, Math.floor(buffersBytes / chunks.length)));
    this.readers = chunks.map((span) => new ChunkReader(file, span, bytes));
    this.readers.sort((one, other) => (isBefore(one, other) ? -1 : 1));
  }

  /** Returns the last record of the next path, or null at the end. */
  next(): StoredNode | null {
    const { readers } = this;
    while (readers.length > 0) {
      const { node } = readers[0]!;
      this.advance();
      if (readers[0]?.node.key !== node.key && !node.isRemoved) return node;
    }
    return null;
  }

  private advance(): void {
    const { readers } = this;
    const moved = readers[0]!.advance() ? readers[0]! : readers.pop()!;
    if (readers.length === 0) return;
    let at = 0;
    for (let child = 1; child < readers.length; child = 2 * at + 1) {
      if (child + 1 < readers.length && isBefore(readers[child + 1]!, readers[child]!)) child += 1;
      if (!isBefore(readers[child]!, moved)) break;
      readers[at] = readers[child]!;
      at = child;
    }
    readers[at] = moved;
  }
}

/** Each call must have finished before the next one. A later znode replaces an earlier one with the same path. */
export class SortedSide {
  private readonly chunks: Span[] = [];
  private builder = new ChunkBuilder();

  constructor(private readonly file: ScratchFile) {}

  async add(nodes: Iterable<SideNode>): Promise<void> {
    for (const node of nodes) {
      this.builder.add(node);
      if (this.builder.isFull) await this.addChunk(this.builder.take());
    }
  }

  async remove(path: string): Promise<void> {
    this.builder.remove(path);
    if (this.builder.isFull) await this.addChunk(this.builder.take());
  }

  async addChunk({ bytes, count }: SortedChunk): Promise<void> {
    if (count === 0) return;
    const start = await this.file.append(bytes);
    this.chunks.push({ start, end: start + bytes.length });
  }

  /** Must be called after the last znode. */
  async finish(): Promise<void> {
    await this.addChunk(this.builder.take());
    this.builder = new ChunkBuilder();
  }

  /** Valid after `finish`. */
  get isEmpty(): boolean {
    return this.merge().next() === null;
  }

  merge(): Merge {
    return new Merge(this.file, this.chunks);
  }
}

export interface Pair {
  readonly path: string;
  readonly left: StoredNode | null;
  readonly right: StoredNode | null;
}

/** Yields each path of either side once, in batches. A znode comes directly before its descendants. */
export function* pairsOf(leftSide: SortedSide, rightSide: SortedSide): Generator<readonly Pair[]> {
  const lefts = leftSide.merge();
  const rights = rightSide.merge();
  let one = lefts.next();
  let other = rights.next();
  while (one !== null || other !== null) {
    const batch: Pair[] = [];
    for (
      let bytes = 0;
      (one !== null || other !== null) && batch.length < batchPairs && bytes < batchBytes;
    ) {
      const isBoth = one?.key === other?.key;
      const isLeftFirst = !isBoth && (other === null || (one !== null && one.key < other.key));
      const left = isBoth || isLeftFirst ? one : null;
      const right = isLeftFirst ? null : other;
      const first = (left ?? right)!;
      batch.push({ path: first.path, left, right });
      bytes += first.size;
      if (left !== null) one = lefts.next();
      if (right !== null) other = rights.next();
    }
    yield batch;
  }
}
