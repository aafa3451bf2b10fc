/**
 * Saves a member's promises, one after another: its epochs, its voters and its config. A new value takes effect in
 * memory at once. Until it is on disk, nothing that could depend on it becomes durable or reaches another member: the
 * log, the naming of a snapshot and a truncation wait for this queue, and so does `server/peer/held-output.ts`. So a
 * crash has the same result as if the member had stopped at that write.
 *
 * After a failure the queue stays busy, and nothing more is saved.
 */
export class SaveQueue {
  private readonly saves: (() => Promise<void>)[] = [];
  private readonly waiting: { done(): void; failed?(error: Error): void }[] = [];
  private failure: Error | null = null;

  constructor(private readonly onFailure: (error: Error) => void) {}

  get isBusy(): boolean {
    return this.saves.length > 0;
  }

  add(save: () => Promise<void>): void {
    if (this.saves.push(save) === 1) void this.run();
  }

  /** Calls `done`, possibly at once, when everything is saved. */
  whenIdle(done: () => void): void {
    if (this.isBusy) this.waiting.push({ done });
    else done();
  }

  /** Like `whenIdle`, but rejects after a failure. */
  async idle(): Promise<void> {
    if (this.failure !== null) throw this.failure;
    if (this.isBusy) await new Promise<void>((done, failed) => this.waiting.push({ done, failed }));
  }

  private async run(): Promise<void> {
    const { saves, waiting } = this;
    try {
      for (; saves.length > 0; saves.shift()) await saves[0]!();
    } catch (error) {
      this.failure = error as Error;
      this.onFailure(this.failure);
      for (const one of waiting.splice(0)) one.failed?.(this.failure);
      return;
    }
    while (waiting.length > 0 && !this.isBusy) waiting.shift()!.done();
  }
}
