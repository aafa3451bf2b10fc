import { JuteWriter } from '@/lib/jute/writer';
import type { TxnLog } from '@/server/storage/contract';

/** A transaction log without a disk. Entries are kept in memory, and count as durable when the test calls `sync`. */
export class MemoryLog implements TxnLog {
  /** The payloads of all sealed entries, oldest first. */
  readonly entries: Buffer[] = [];
  onSynced: (count: number) => void = () => {};
  onFailure: (error: Error) => void = () => {};
  pending = 0;
  private readonly writer = new JuteWriter();

  begin(): JuteWriter {
    this.writer.reset();
    return this.writer;
  }

  end(): void {
    this.entries.push(this.writer.copy());
    this.pending += 1;
  }

  roll(): void {}

  /** Marks all sealed entries, or only the oldest `count`, as durable. */
  sync(count = this.pending): void {
    this.pending -= count;
    this.onSynced(count);
  }

  async close(): Promise<void> {
    this.sync();
  }
}
