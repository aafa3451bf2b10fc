/**
 * Splits a byte stream into frames: `int length`, then that many bytes. A frame within one chunk is returned as a view,
 * without copying. A frame that spans chunks is collected in a buffer that grows only as bytes arrive, so a forged
 * length costs nothing. Pure: `push` takes bytes and `next` finds frames.
 */
const gatherBytesMin = 512;

export class FrameReader {
  /** The frame found by the last `next`, without its length field. Valid until its chunk is released. */
  bytes: Buffer = empty;
  start = 0;
  end = 0;
  /** When the frame's last byte arrived. */
  arrivedMs = 0;
  /** The error message, once `next` has found an invalid length. */
  errorMessage: string | null = null;
  invalidLength = 0;

  private chunk: Buffer = empty;
  private chunkMs = 0;
  private at = 0;
  /** Chunks that arrived before the earlier frames were consumed. */
  private readonly queued: { readonly chunk: Buffer; readonly arrivedMs: number }[] = [];
  private gathered: Buffer | null = null;
  private gatheredBytes = 0;
  private isPutBack = false;

  constructor(private readonly frameBytesMax: number) {}

  push(chunk: Buffer, arrivedMs = 0): void {
    if (this.at === this.chunk.length && this.queued.length === 0) {
      this.chunk = chunk;
      this.chunkMs = arrivedMs;
      this.at = 0;
    } else {
      this.queued.push({ chunk, arrivedMs });
    }
  }

  /** Returns the first four bytes as an int, or null if fewer have arrived. Use it only before the first `next`. */
  peekInt(): number | null {
    if (this.chunk.length - this.at >= 4) return this.chunk.readInt32BE(this.at);
    if (this.queued.length === 0) return null;
    this.chunk = Buffer.concat([this.chunk.subarray(this.at), ...this.queued.map(({ chunk }) => chunk)]);
    this.chunkMs = this.queued.at(-1)!.arrivedMs;
    this.at = 0;
    this.queued.length = 0;
    return this.chunk.length >= 4 ? this.chunk.readInt32BE(0) : null;
  }

  /** Returns the unconsumed bytes. Use it only before the first `next`. */
  rest(): Buffer {
    return this.chunk.subarray(this.at);
  }

  /** Makes `next` find the current frame again. */
  putBack(): void {
    this.isPutBack = true;
  }

  /** Finds the next complete frame. Returns false if more bytes are needed, or after an error. */
  next(): boolean {
    if (this.isPutBack) {
      this.isPutBack = false;
      return true;
    }
    if (this.gathered !== null) return this.gather();
    for (;;) {
      const left = this.chunk.length - this.at;
      if (left >= 4) {
        const length = this.chunk.readInt32BE(this.at);
        if (!this.isLength(length)) return false;
        if (left >= 4 + length) {
          this.bytes = this.chunk;
          this.start = this.at + 4;
          this.end = this.at = this.start + length;
          this.arrivedMs = this.chunkMs;
          return true;
        }
      }
      if (left > 0) {
        this.gathered = Buffer.allocUnsafe(Math.max(gatherBytesMin, left));
        this.gatheredBytes = 0;
        return this.gather();
      }
      if (!this.nextChunk()) return false;
    }
  }

  /** Counts the complete frames that `next` has yet to find. */
  countFrames(): number {
    let count = this.isPutBack ? 1 : 0;
    if (this.at === this.chunk.length && this.queued.length === 0) return count;
    const begun = this.gathered?.subarray(0, this.gatheredBytes) ?? empty;
    // A length field or a body may span chunks. `length` collects the field, and then counts down the body.
    let fieldBytes = 0;
    let length = 0;
    for (const bytes of [begun, this.rest(), ...this.queued.map(({ chunk }) => chunk)]) {
      for (let at = 0; at < bytes.length;) {
        for (; fieldBytes < 4 && at < bytes.length; fieldBytes += 1) length = length * 256 + bytes[at++]!;
        const taken = Math.min(length, bytes.length - at);
        at += taken;
        length -= taken;
        if (fieldBytes < 4 || length > 0) break;
        count += 1;
        fieldBytes = 0;
      }
    }
    return count;
  }

  private isLength(length: number): boolean {
    if (length >= 0 && length <= this.frameBytesMax) return true;
    this.invalidLength = length;
    this.errorMessage = `a frame of ${length} bytes is outside 0 to ${this.frameBytesMax}`;
    return false;
  }

  private nextChunk(): boolean {
    const next = this.queued.shift();
    // An idle connection must not keep alive the buffer pool that its last chunk is a slice of.
    this.bytes = this.chunk = next?.chunk ?? empty;
    if (next !== undefined) this.chunkMs = next.arrivedMs;
    this.at = 0;
    return next !== undefined;
  }

  /** Appends bytes from the chunks to `gathered` until the frame is complete. */
  private gather(): boolean {
    for (;;) {
      const wanted = this.frameSize();
      if (wanted < 0) return false;
      if (this.gatheredBytes >= 4 && this.gatheredBytes === wanted) return this.emitGathered(wanted);
      if (this.at === this.chunk.length && !this.nextChunk()) return false;
      this.collect(Math.min(wanted - this.gatheredBytes, this.chunk.length - this.at));
    }
  }

  /** Returns the frame's size with its length field, 4 while that field is incomplete, or −1 if it is invalid. */
  private frameSize(): number {
    if (this.gatheredBytes < 4) return 4;
    const length = this.gathered!.readInt32BE(0);
    return this.isLength(length) ? 4 + length : -1;
  }

  private collect(count: number): void {
    let gathered = this.gathered!;
    const needed = this.gatheredBytes + count;
    if (needed > gathered.length) {
      const larger = Buffer.allocUnsafe(
        Math.max(needed, Math.min(gathered.length * 2, this.frameBytesMax + 4)),
      );
      gathered.copy(larger, 0, 0, this.gatheredBytes);
      this.gathered = gathered = larger;
    }
    this.chunk.copy(gathered, this.gatheredBytes, this.at, this.at + count);
    this.gatheredBytes = needed;
    this.at += count;
  }

  private emitGathered(size: number): boolean {
    this.bytes = this.gathered!;
    this.start = 4;
    this.end = size;
    this.arrivedMs = this.chunkMs;
    this.gathered = null;
    return true;
  }
}

const empty = Buffer.alloc(0);
