import { hourMs } from '@/lib/base/duration';
import type { Disk } from './disk';
import type { Folders } from './files';
import { purge, type ReadableSnapshot } from './purge';

export interface PurgeEvents {
  started(): void;
  removed(path: string): void;
  completed(result: { readonly files: number; readonly durationMs: number }): void;
}

/**
 * Runs one purge at a time in the background. None runs while the history is rewritten, because a name that it plans to
 * remove could then belong to a new file.
 */
export class Purger {
  private running: Promise<void> | null = null;
  private holds = 0;
  /** A purge was interrupted or put off, and runs when the last hold ends. */
  private isDue = false;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly disk: Disk,
    private readonly folders: Folders,
    private readonly retainCount: number,
    private readonly events: { warn(sentence: string): void; readonly onPurge?: PurgeEvents },
    private readonly readable?: ReadableSnapshot,
  ) {}

  /** Purges at this interval, unless it is 0. `start-purge.ts` does the first purge. */
  schedule(hours: number): void {
    if (hours <= 0) return;
    this.timer = setInterval(() => void this.run(), Math.min(hours * hourMs, 2 ** 31 - 1)).unref();
  }

  async run(): Promise<void> {
    this.isDue = this.holds > 0;
    if (this.isDue) return;
    this.running ??= this.purge().finally(() => (this.running = null));
    await this.running;
  }

  private async purge(): Promise<void> {
    const { disk, events } = this;
    const startedMs = disk.nowMs();
    let files = 0;
    events.onPurge?.started();
    try {
      for await (const path of purge(disk, this.folders, this.retainCount, this.readable)) {
        files += 1;
        events.onPurge?.removed(path);
        this.isDue = this.holds > 0;
        if (this.isDue) return;
      }
      events.onPurge?.completed({ files, durationMs: disk.nowMs() - startedMs });
    } catch (error) {
      events.warn((error as Error).message);
    }
  }

  /** Runs `work` while no purge does. */
  async hold<Result>(work: () => Promise<Result>): Promise<Result> {
    this.holds += 1;
    try {
      await this.running;
      return await work();
    } finally {
      this.holds -= 1;
      if (this.isDue) void this.run();
    }
  }

  /** Stops after the current file. */
  async close(): Promise<void> {
    clearInterval(this.timer);
    this.holds += 1;
    await this.running;
  }
}
