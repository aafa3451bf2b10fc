/** Runs work once the console serves. Next registers the work asynchronously, so either may happen first. */
export class StartHooks {
  private waiting: (() => void)[] | null = [];

  readonly add = (start: () => void): void => {
    if (this.waiting === null) start();
    else this.waiting.push(start);
  };

  run(): void {
    const { waiting } = this;
    this.waiting = null;
    for (const start of waiting ?? []) start();
  }
}
