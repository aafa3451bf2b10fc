/**
 * Runs work on demand, at most once at a time per key, with a pause that is proportional to its duration. Demands
 * during a run or a pause are merged into one further run. So a list that takes a second to read is read at most every
 * few seconds, however fast it changes, and a fast one is read immediately.
 */
export class Coalescer {
  private readonly busy = new Map<string, { again: boolean }>();

  /** `pauseFactor`: the pause after a run, as a multiple of the run's duration. */
  constructor(
    private readonly pauseFactor = 2,
    private readonly now: () => number = () => performance.now(),
  ) {}

  request(key: string, work: () => Promise<unknown>): void {
    const entry = this.busy.get(key);
    if (entry !== undefined) {
      entry.again = true;
      return;
    }
    this.busy.set(key, { again: false });
    void this.run(key, work);
  }

  private async run(key: string, work: () => Promise<unknown>): Promise<void> {
    const started = this.now();
    try {
      await work();
    } catch {
      // The query that failed stores and shows its own error.
    }
    const pauseMs = (this.now() - started) * this.pauseFactor;
    setTimeout(() => {
      const again = this.busy.get(key)?.again === true;
      this.busy.delete(key);
      if (again) this.request(key, work);
    }, pauseMs);
  }
}
