import { JuteWriter } from '@/lib/jute/writer';

/**
 * Buffers outgoing packets. Links and the history keep views of these bytes, so they are never overwritten. The packets
 * of many events share one buffer, because each new buffer brings the next full garbage collection closer.
 */

const bufferBytesMin = 8 << 10;
const bufferBytesMax = 256 << 10;
/** With less free space, a new buffer is started. A packet that does not fit grows its buffer. */
const roomBytesMin = 4 << 10;

export class Outbox {
  private writer = new JuteWriter(bufferBytesMin);
  /** Bytes before this index were taken, or are in `pieces`. */
  private start = 0;
  private pieces: Buffer[] = [];

  get isEmpty(): boolean {
    return this.writer.size === this.start && this.pieces.length === 0;
  }

  /** Returns the writer for the next packet. */
  next(): JuteWriter {
    const { size, target } = this.writer;
    if (Math.min(target.length, bufferBytesMax) - size >= roomBytesMin) return this.writer;
    this.cut();
    this.start = 0;
    return (this.writer = new JuteWriter(Math.min(target.length * 2, bufferBytesMax)));
  }

  /** Returns everything written since the last call, in pieces of complete packets. */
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
