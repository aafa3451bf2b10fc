import type { Frame } from './framing';

/**
 * Handles the frames of one connection in order. A reply settles a promise, whose caller runs only in a later
 * microtask. So an event that follows a reply waits for the next turn of the event loop, as do all frames after it.
 */
export class Inbox {
  private frames: Frame[] = [];
  private hasAnswered = false;
  private isWaiting = false;
  private whenEmpty: (() => void) | null = null;

  constructor(
    private readonly isEvent: (frame: Frame) => boolean,
    /** Handles a frame. Returns true if it was the reply to a request. */
    private readonly handle: (frame: Frame) => boolean,
  ) {}

  add(frame: Frame): void {
    this.frames.push(frame);
  }

  /** Handles the queued frames, up to the first one that has to wait. */
  run(): void {
    if (this.isWaiting) return;
    for (let index = 0; index < this.frames.length; index += 1) {
      const frame = this.frames[index]!;
      if (this.hasAnswered && this.isEvent(frame)) {
        this.frames = this.frames.slice(index);
        this.isWaiting = true;
        return;
      }
      if (this.handle(frame)) this.noteAnswer();
    }
    this.frames = [];
    const { whenEmpty } = this;
    this.whenEmpty = null;
    whenEmpty?.();
  }

  /** Calls back once nothing is left to handle. */
  afterAll(listener: () => void): void {
    if (this.frames.length === 0) listener();
    else this.whenEmpty = listener;
  }

  /** Discards the remaining frames of a dropped connection. */
  clear(): void {
    this.frames = [];
  }

  private noteAnswer(): void {
    if (this.hasAnswered) return;
    this.hasAnswered = true;
    setImmediate(() => {
      this.hasAnswered = false;
      if (!this.isWaiting) return;
      this.isWaiting = false;
      this.run();
    });
  }
}
