/** How long one piece of work may hold the event loop before the console answers others. */
const turnMs = 10;

/** One turn of the event loop, for loops over many things: an `await` alone lets no request in. */
export class Turn {
  private began = performance.now();

  /** Called at every step. Once the turn was long enough, timers and requests come first. */
  async giveWay(): Promise<void> {
    if (performance.now() - this.began < turnMs) return;
    await new Promise<void>((resolve) => setImmediate(resolve));
    this.began = performance.now();
  }
}
