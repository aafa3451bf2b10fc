import { performance } from 'node:perf_hooks';
import type { Clock } from './clock';

/**
 * Bounds the time at which input reached the kernel, which Node does not report. Input that wakes the event loop has
 * just arrived. Input that a busy loop finds has arrived since its previous poll.
 */

export interface EventLoop {
  /** The number of turns so far. Each polls the sockets. */
  turns(): number;
  /** The total time for which the loop has waited for events. */
  idleMs(): number;
}

const { nodeTiming } = performance;

export const nodeLoop: EventLoop = {
  turns: () => nodeTiming.uvMetricsInfo.loopCount,
  idleMs: () => nodeTiming.idleTime,
};

export class PollTimes {
  /** The input of the current turn arrived between these times. */
  earliestMs = 0;
  latestMs = 0;
  private turn = NaN;
  private idleMs = NaN;

  constructor(
    readonly clock: Clock,
    readonly loop: EventLoop = nodeLoop,
  ) {}

  /** Call this for each read. */
  update(): void {
    const turn = this.loop.turns();
    if (turn === this.turn) return;
    const nowMs = this.clock.monotonicMs();
    const idleMs = this.loop.idleMs();
    const wasBusy = idleMs === this.idleMs && turn > this.turn;
    // Turns without a read are not timed, so the last one is taken to be of average length.
    this.earliestMs = wasBusy ? nowMs - (nowMs - this.latestMs) / (turn - this.turn) : nowMs;
    this.latestMs = nowMs;
    this.turn = turn;
    this.idleMs = idleMs;
  }

  /** Whether the current turn's poll is the first since the loop had these counts, and found its input at once. */
  follows(turn: number, idleMs: number): boolean {
    return this.turn <= turn + 1 && this.idleMs === idleMs;
  }
}
