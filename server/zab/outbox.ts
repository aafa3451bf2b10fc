import { JuteWriter } from '@/lib/jute/writer';

/**
 * Packets on their way to links. Links and history keep what they are given, so bytes are never written twice. The packets of
 * many events follow each other in one buffer, because each new buffer brings the next full collection nearer.
 */

const bufferBytesMin = 8 << 10;
const bufferBytesMax = 256 << 10;
/** With less room the next buffer begins. A packet that does not fit makes its buffer grow. */
const roomBytesMin = 4 << 10;

export class Outbox {
  private writer = new JuteWriter(bufferBytesMin);
  /** Bytes before this index were taken, or are in `pieces`. */
  private start = 0;
  private pieces: Buffer[] = [];

  get isEmpty(): boolean {
    return this.writer.size === this.start && this.pieces.length === 0;
  }

  /** Where to write the next packet. */
  next(): JuteWriter {
    const { size, target } = this.writer;
    if (Math.min(target.length, bufferBytesMax) - size >= roomBytesMin) return this.writer;
    this.cut();
    this.start = 0;
    return (this.writer = new JuteWriter(Math.min(target.length * 2, bufferBytesMax)));
  }

  /** What was written since the last time, in pieces of whole packets. */
  take(): readonly Buffer[] {
    this.cut();
    const { pieces } = this;
    this.pieces = [];
    return pieces;
  }

  private cut(): void {
    const { size, target } = this.writer;
    if (size > this.start) this.pieces.push(target.subarray(this.start, size));
    this.start = size;
  }
}
