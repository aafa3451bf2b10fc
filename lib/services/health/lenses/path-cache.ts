/** Reads each path once for all callers. Reads that are requested together go out in batches. */

const batchSize = 200;

interface Waiting<T> {
  readonly paths: string[];
  readonly answers: Promise<readonly T[]>;
}

export class PathCache<T> {
  /** The oldest entry is first. */
  private readonly entries = new Map<string, T | Promise<T>>();
  private waiting: Waiting<T> | null = null;

  /** `readBatch` returns one answer for each path. Its failures are not cached. */
  constructor(private readonly readBatch: (paths: readonly string[]) => Promise<readonly T[]>) {}

  get size(): number {
    return this.entries.size;
  }

  async read(paths: readonly string[]): Promise<T[]> {
    const answers = paths.map((path) => (this.entries.has(path) ? this.entries.get(path)! : this.ask(path)));
    const isKnown = !answers.some((answer) => answer instanceof Promise);
    return isKnown ? (answers as T[]) : Promise.all(answers.map((answer) => Promise.resolve(answer)));
  }

  /** Returns undefined if the path is not cached. */
  peek(path: string): T | Promise<T> | undefined {
    return this.entries.get(path);
  }

  evict(path: string): void {
    this.entries.delete(path);
  }

  /** Evicts the oldest entries that pass the test. Returns their number. */
  evictSome(test: (path: string, answer: T | Promise<T>) => boolean, max = Infinity): number {
    let count = 0;
    for (const [path, answer] of this.entries) {
      if (count >= max) break;
      if (test(path, answer) && this.entries.delete(path)) count += 1;
    }
    return count;
  }

  private ask(path: string): Promise<T> {
    if (this.waiting === null || this.waiting.paths.length >= batchSize) this.waiting = this.newBatch();
    const index = this.waiting.paths.push(path) - 1;
    const answer = this.waiting.answers.then((answers) => answers[index] as T);
    this.entries.set(path, answer);
    // An answer that was evicted on its way may be older than the change that evicted it.
    const isWanted = (): boolean => this.entries.get(path) === answer;
    answer.then(
      (value) => isWanted() && this.entries.set(path, value),
      () => isWanted() && this.entries.delete(path),
    );
    return answer;
  }

  private newBatch(): Waiting<T> {
    const paths: string[] = [];
    const answers = new Promise((resolve) => setImmediate(resolve)).then(() => {
      if (this.waiting?.paths === paths) this.waiting = null;
      return this.readBatch(paths);
    });
    return { paths, answers };
  }
}
