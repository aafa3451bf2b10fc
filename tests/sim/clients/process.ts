import { AsyncLocalStorage } from 'node:async_hooks';
import type { World } from '../world';

/** Code in a simulated process uses the simulation's clock, timers and random numbers. All other code uses the real ones. */
const present = new AsyncLocalStorage<SimProcess>();
const real = {
  setTimeout: globalThis.setTimeout,
  clearTimeout: globalThis.clearTimeout,
  setImmediate: globalThis.setImmediate,
  dateNow: Date.now,
  performanceNow: performance.now.bind(performance),
  random: Math.random,
};
const epochMs = 1_700_000_000_000;

export class SimProcess {
  /** The process is frozen, or has not yet handled the events that it missed. */
  isBehind = false;
  private isFrozen = false;
  private waiting: (() => void)[] = [];

  constructor(
    readonly name: string,
    readonly world: World,
  ) {}

  run<Result>(work: () => Result): Result {
    return present.run(this, work);
  }

  /** Runs an event in this process, or queues it while the process is frozen. */
  handle(event: () => void): void {
    if (this.isFrozen) this.waiting.push(event);
    else this.run(event);
  }

  freeze(forMs: number): void {
    if (this.isFrozen) return;
    this.world.log(() => `${this.name} is frozen for ${forMs} ms`);
    this.isFrozen = this.isBehind = true;
    this.world.after(forMs, () => {
      this.isFrozen = false;
      const { waiting } = this;
      this.waiting = [];
      for (const event of waiting) this.world.after(0, () => this.handle(event));
      this.world.after(0, () => (this.isBehind = false));
    });
  }
}

/** The timer object that the simulated `setTimeout` returns. */
class SimTimer {
  private isOver = false;

  constructor(
    private readonly process: SimProcess,
    private readonly work: () => void,
    private readonly everyMs: number | null,
    forMs: number,
  ) {
    this.begin(forMs);
  }

  private begin(ms: number): void {
    this.process.world.after(ms, () =>
      this.process.handle(() => {
        if (this.isOver) return;
        this.isOver = this.everyMs === null;
        this.work();
        if (this.everyMs !== null) this.begin(this.everyMs);
      }),
    );
  }

  end(): void {
    this.isOver = true;
  }

  unref(): this {
    return this;
  }
}

type Work = (...given: unknown[]) => void;

/** Node has no timer below a millisecond. */
const timerMs = (ms: unknown): number => Math.max(1, Number(ms) || 0);

export function installClock(): void {
  const later = (work: Work, ms?: number, ...given: unknown[]): unknown => {
    const process = present.getStore();
    if (process === undefined) return real.setTimeout(work, ms, ...given);
    return new SimTimer(process, () => work(...given), null, timerMs(ms));
  };
  const soon = (work: Work, ...given: unknown[]): unknown => {
    const process = present.getStore();
    if (process === undefined) return real.setImmediate(work, ...given);
    return new SimTimer(process, () => work(...given), null, 0);
  };
  const { setInterval } = globalThis;
  const often = (work: Work, ms?: number, ...given: unknown[]): unknown => {
    const process = present.getStore();
    if (process === undefined) return setInterval(work, ms, ...given);
    return new SimTimer(process, () => work(...given), timerMs(ms), timerMs(ms));
  };
  const end = (timer: unknown): void => {
    if (timer instanceof SimTimer) timer.end();
    else real.clearTimeout(timer as NodeJS.Timeout);
  };
  Object.assign(globalThis, {
    setTimeout: later,
    setInterval: often,
    setImmediate: soon,
    clearTimeout: end,
    clearInterval: end,
  });
  const nowOr = (otherwise: () => number, from: number) => (): number => {
    const process = present.getStore();
    return process === undefined ? otherwise() : process.world.nowMs + from;
  };
  Date.now = nowOr(real.dateNow, epochMs);
  performance.now = nowOr(real.performanceNow, 0);
  Math.random = () => present.getStore()?.world.random.next() ?? real.random();
}

/** Lets all pending promise callbacks run. */
export const settle = (): Promise<void> => new Promise((resolve) => real.setImmediate(resolve));
