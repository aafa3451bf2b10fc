/** How long a task may block the event loop. */
const sliceMs = 10;

/** Lets long loops yield to the event loop. An `await` alone does not let other requests run. */
export class TimeSlice {
  private began = performance.now();

  /** Call this at every step. Once the time slice is used up, it lets timers and requests run. */
  async yieldIfDue(): Promise<void> {
    if (performance.now() - this.began < sliceMs) return;
    await new Promise<void>((resolve) => setImmediate(resolve));
    this.began = performance.now();
  }
}
