import { Unreadable } from './reading';

/** Bytes that are written piece by piece and repeat earlier ones, as LZ4 and Snappy have it; never more than a bound. */
export class Output {
  private bytes = new Uint8Array(4096);
  private length = 0;

  constructor(private readonly bytesMax: number) {}

  /** How many bytes it still takes. */
  get left(): number {
    return this.bytesMax - this.length;
  }

  /** A stretch of the input as it stands. */
  append(source: Uint8Array, from: number, length: number): void {
    if (length < 0 || from + length > source.length) throw new Unreadable('a stretch ends behind the input');
    this.reserve(length);
    this.bytes.set(source.subarray(from, from + length), this.length);
    this.length += length;
  }

  /** What stands `distance` bytes back, again; it may reach into what it writes. */
  repeat(distance: number, length: number): void {
    if (distance < 1 || distance > this.length) throw new Unreadable('a copy begins before the output');
    this.reserve(length);
    const { bytes } = this;
    for (let end = this.length + length; this.length < end; this.length += 1)
      bytes[this.length] = bytes[this.length - distance]!;
  }

  finish(): Uint8Array {
    return this.bytes.slice(0, this.length);
  }

  private reserve(more: number): void {
    const needed = this.length + more;
    if (needed > this.bytesMax) throw new Unreadable(`more than ${this.bytesMax} bytes`);
    if (needed <= this.bytes.length) return;
    const larger = new Uint8Array(Math.min(this.bytesMax, Math.max(needed, 2 * this.bytes.length)));
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }
}
