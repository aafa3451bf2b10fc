import { JuteWriter } from '@/lib/jute/writer';

/**
 * Reusable buffers for the replies of one event loop turn. An idle connection holds no buffer. A buffer returns to the
 * pool once the kernel has copied it, and not at all if the socket still needs it.
 */
const startBytes = 8 * 1024;
/** The size limits for one pooled buffer and for all: two thousand clients may get replies in one turn. */
const keptBytesMax = 256 * 1024;
const allBytesMax = 16 * 1024 * 1024;

export class OutputPool {
  private readonly free: JuteWriter[] = [];
  private bytes = 0;

  take(): JuteWriter {
    const writer = this.free.pop();
    if (writer === undefined) return new JuteWriter(startBytes);
    this.bytes -= writer.target.length;
    return writer;
  }

  release(writer: JuteWriter): void {
    const { length } = writer.target;
    if (length > keptBytesMax || this.bytes + length > allBytesMax) return;
    this.bytes += length;
    writer.reset();
    this.free.push(writer);
  }
}
