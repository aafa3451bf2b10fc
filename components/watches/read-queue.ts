/** Paces the reads of all watches: one job at a time, a pause after each, and a longer one before the same job again. */

export const pauseMs = 200;

export interface ReadJob {
  /** A job replaces a waiting one with the same key. */
  readonly key: string;
  /** Lower numbers run first. */
  readonly rank: number;
  /** How long the key rests after this job. */
  readonly restMs: number;
  /** Never rejects. */
  readonly run: () => Promise<void>;
}

export class ReadQueue {
  private readonly waiting = new Map<string, ReadJob>();
  private readonly resting = new Set<string>();
  private isBusy = false;

  add(job: ReadJob): void {
    this.waiting.set(job.key, job);
    void this.next();
  }

  cancel(key: string): void {
    this.waiting.delete(key);
  }

  clear(): void {
    this.waiting.clear();
  }

  private async next(): Promise<void> {
    if (this.isBusy) return;
    let job: ReadJob | undefined;
    for (const other of this.waiting.values())
      if (!this.resting.has(other.key) && other.rank < (job?.rank ?? Infinity)) job = other;
    if (job === undefined) return;
    const { key, restMs } = job;
    this.waiting.delete(key);
    this.resting.add(key);
    this.isBusy = true;
    await job.run();
    this.after(pauseMs, () => (this.isBusy = false));
    this.after(restMs, () => this.resting.delete(key));
  }

  private after(ms: number, release: () => void): void {
    setTimeout(() => {
      release();
      void this.next();
    }, ms);
  }
}
