import { Fifo } from '@/lib/base/fifo';
import type { Frame } from './framing';

/**
 * Handles the frames of one connection in order. A reply settles a promise, whose caller runs only in a later
 * microtask. So an event that follows a reply waits for the next turn of the event loop, as do all frames after it.
 */
export class Inbox {
  private readonly frames = new Fifo<Frame>();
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
    for (let frame = this.frames.at(0); frame !== undefined; frame = this.frames.at(0)) {
      if (this.hasAnswered && this.isEvent(frame)) {
        this.isWaiting = true;
        return;
      }
      this.frames.shift();
      if (this.handle(frame)) this.noteAnswer();
    }
    const { whenEmpty } = this;
    this.whenEmpty = null;
    whenEmpty?.();
  }

  /** Calls back once nothing is left to handle. */
  afterAll(listener: () => void): void {
    if (this.frames.size === 0) listener();
    else this.whenEmpty = listener;
  }

  /** Discards the remaining frames of a dropped connection. */
  clear(): void {
    this.frames.clear();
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
