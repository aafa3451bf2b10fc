import { ops } from '@/lib/protocol/ops';
import { xids } from '@/lib/protocol/proto';
import { presentMoment, type Moment } from './lease';
import { frameOf } from './protocol-request';

/** Pings after a third of the session timeout without traffic, and drops a member that is silent for two thirds. */
export class Pulse {
  /** The wall-clock time of the last data from the member. */
  receivedAt = 0;
  private sentAt = 0;
  private pingsSentAt: Moment[] = [];
  private timer: NodeJS.Timeout | null = null;

  constructor(
    private readonly send: (frame: Buffer) => void,
    private readonly onSilent: (silentMs: number) => void,
  ) {}

  begin(thirdMs: number): void {
    this.receivedAt = this.sentAt = Date.now();
    this.pingsSentAt = [];
    this.schedule(thirdMs);
  }

  /** Checks at multiples of the interval, so that many sessions wake their process together. */
  private schedule(thirdMs: number): void {
    const everyMs = Math.max(50, Math.floor(thirdMs / 4));
    const run = (): void => {
      this.schedule(thirdMs);
      this.check(thirdMs);
    };
    this.timer = setTimeout(run, everyMs - (Date.now() % everyMs)).unref();
  }

  end(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
  }

  ping(): void {
    this.sentAt = Date.now();
    this.pingsSentAt.push(presentMoment());
    this.send(frameOf(xids.ping, ops.ping.code, null));
  }

  noteReceived(): void {
    this.receivedAt = Date.now();
  }

  get silentMs(): number {
    return Date.now() - this.receivedAt;
  }

  /** Postpones the next ping, because another request has been sent. */
  noteSent(): void {
    this.sentAt = Date.now();
  }

  get allAnswered(): boolean {
    return this.pingsSentAt.length === 0;
  }

  /** Records a ping reply, and returns the time at which that ping was sent. */
  answered(): Moment | null {
    return this.pingsSentAt.shift() ?? null;
  }

  private check(thirdMs: number): void {
    const now = Date.now();
    const silentMs = now - this.receivedAt;
    if (silentMs >= thirdMs * 2) return this.onSilent(silentMs);
    // Replies come in order, so more pings would only lengthen the queue of a member that hangs.
    if ((silentMs >= thirdMs && this.allAnswered) || now - this.sentAt >= thirdMs) this.ping();
  }
}
