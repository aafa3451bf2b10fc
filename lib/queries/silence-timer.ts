/**
 * Reports that a stream has carried nothing for too long.
 *
 * It waits in two halves, and reads no clock. A sleeping laptop, a frozen tab or a busy main thread can make one timer
 * fire before the events that are waiting. The second half lets those events arrive.
 */
export class SilenceTimer {
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly onSilence: () => void) {}

  restart(limitMs: number): void {
    this.stop();
    this.timer = setTimeout(() => {
      this.timer = setTimeout(this.onSilence, limitMs / 2);
    }, limitMs / 2);
  }

  stop(): void {
    clearTimeout(this.timer);
  }
}
