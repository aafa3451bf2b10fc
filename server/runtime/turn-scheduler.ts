import { Fifo } from '@/lib/base/fifo';
import type { Clock } from './clock';

/**
 * Keeps the turns of the event loop short, however much work arrives. Each kind of work has a lane with a time budget per
 * turn. Within the budget a task runs at once. Beyond it, tasks wait in order of arrival.
 *
 * Two properties of libuv (1.45 and later) make this necessary. While a poll returns its full 1,024 events, libuv polls
 * up to 48 times before timers and immediates run. And it accepts only one connection per poll.
 */

/** A task makes some progress in any case. It stops at the deadline, and queues itself again if work is left. */
export type Task = (deadlineMs: number) => void;

export const laneBudgetMs = 2;
/** If the rest of a turn takes long, the lanes get more time too. */
const laneBudgetMsMax = 10;
/** The more tasks wait in a lane, the shorter their slices, so that all have run within about this time. */
const roundMs = 100;
/** The limits for consecutive turns that only accept connections. */
export const acceptTurnsMax = 64;
const acceptMsMax = 50;

export class Lane {
  private readonly waiting = new Fifo<Task>();
  /** Reset only after a task had to wait, so a quiet server needs no callback per turn. */
  private spentMs = 0;

  constructor(
    private readonly clock: Clock,
    private readonly requestTurn: () => void,
    private readonly taskMsMin: number,
  ) {}

  /** Runs the task now if the budget allows it, and queues it otherwise. */
  run(task: Task): void {
    if (this.waiting.size > 0 || this.spentMs >= laneBudgetMs) this.queue(task);
    else this.charge(task, laneBudgetMs);
  }

  /** Runs one step after another, in slices. */
  runSteps(steps: Iterator<unknown>): void {
    const task: Task = (deadlineMs) => {
      while (!steps.next().done) if (this.clock.monotonicMs() >= deadlineMs) return this.queue(task);
    };
    this.run(task);
  }

  queue(task: Task): void {
    this.waiting.push(task);
    this.requestTurn();
  }

  get hasWaiting(): boolean {
    return this.waiting.size > 0;
  }

  /** Runs waiting tasks for about `budgetMs`. */
  serve(budgetMs: number): void {
    const { waiting } = this;
    const sliceMs = Math.min(laneBudgetMs, roundMs / waiting.size);
    this.spentMs = 0;
    while (waiting.size > 0 && this.spentMs < budgetMs) this.charge(waiting.shift()!, sliceMs);
  }

  private charge(task: Task, sliceMs: number): void {
    const beganMs = this.clock.monotonicMs();
    task(beganMs + sliceMs);
    this.spentMs += Math.max(this.clock.monotonicMs() - beganMs, this.taskMsMin);
  }
}

export class TurnScheduler {
  private readonly lanes: Lane[] = [];
  private isTurnRequested = false;
  /** The time since which tasks have waited without any running. */
  private waitingSinceMs = 0;
  private hasAccepted = false;
  private acceptTurns = 0;

  constructor(
    private readonly clock: Clock,
    private readonly afterPoll: (callback: () => void) => void = setImmediate,
  ) {}

  /** `taskMsMin` is the estimated cost of a task whose work Node does after the task has returned. */
  lane(taskMsMin = 0): Lane {
    const lane = new Lane(this.clock, this.requestTurn, taskMsMin);
    this.lanes.push(lane);
    return lane;
  }

  /** Reports a new connection. More may be waiting, so the loop polls again before it serves the lanes. */
  accepted(): void {
    this.hasAccepted = true;
  }

  private readonly requestTurn = (): void => {
    if (this.isTurnRequested) return;
    this.isTurnRequested = true;
    this.waitingSinceMs = this.clock.monotonicMs();
    this.afterPoll(this.turn);
  };

  private readonly turn = (): void => {
    const waitedMs = this.clock.monotonicMs() - this.waitingSinceMs;
    const acceptsMore = this.hasAccepted && this.acceptTurns < acceptTurnsMax && waitedMs < acceptMsMax;
    this.hasAccepted = false;
    this.acceptTurns = acceptsMore ? this.acceptTurns + 1 : 0;
    if (acceptsMore) return this.afterPoll(this.turn);
    const budgetMs = Math.min(Math.max(waitedMs / 3, laneBudgetMs), laneBudgetMsMax);
    for (const lane of this.lanes) lane.serve(budgetMs);
    this.isTurnRequested = false;
    if (this.lanes.some((lane) => lane.hasWaiting)) this.requestTurn();
  };
}
