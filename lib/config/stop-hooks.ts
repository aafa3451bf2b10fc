import type { Log } from './log';

/** The systemd unit and the chart allow a minute for a stop. */
export const lastArchiveMs = 40_000;

/**
 * The phases of the console's shutdown, in order, with the time that is reserved for each. A phase may also use what
 * earlier ones have left. Without an archive the total is three seconds, which leaves the launcher enough of a
 * service manager's grace period to stop the bundled members.
 */
const limitsMs = {
  /** Timers, runs, jobs and child processes end. They can still use sessions and store their last state. */
  work: 2_700,
  /** Changes to users and tokens are archived. No other phase inherits this time. */
  archive: lastArchiveMs,
  /** Sessions and tunnels close. */
  connections: 100,
  /** Waiting writes are stored, and the databases close. */
  databases: 100,
  /** State that was derived from the databases or the settings is dropped. */
  caches: 100,
} as const;

export type StopPhase = keyof typeof limitsMs;
export type StopHook = () => void | Promise<void>;

const phases = Object.keys(limitsMs) as StopPhase[];

/** Runs the hooks of one phase concurrently, and the phases one after the other. */
export class StopHooks {
  private readonly waiting: Record<StopPhase, StopHook[]> = {
    work: [],
    archive: [],
    connections: [],
    databases: [],
    caches: [],
  };

  constructor(private readonly log: Log) {}

  add(phase: StopPhase, hook: StopHook): void {
    this.waiting[phase].push(hook);
  }

  /** Calls each hook once, including those that an earlier phase adds. Never rejects: it returns the hooks' errors. */
  async run(): Promise<unknown[]> {
    const errors: unknown[] = [];
    let deadline = performance.now();
    for (const phase of phases) {
      // A slow synchronous hook must not take the time that is reserved for the next phase.
      deadline = Math.max(deadline, performance.now()) + limitsMs[phase];
      await this.runPhase(phase, deadline - performance.now(), errors);
      if (phase === 'archive') deadline -= lastArchiveMs;
    }
    return errors;
  }

  private async runPhase(phase: StopPhase, limitMs: number, errors: unknown[]): Promise<void> {
    const hooks = this.waiting[phase].splice(0);
    let unfinished = hooks.length;
    const ends = hooks.map(async (hook) => {
      try {
        await hook();
      } catch (error) {
        errors.push(error);
        this.log.error({ event: 'stopHookFailed', phase, err: error }, 'a service did not stop cleanly');
      }
      unfinished -= 1;
    });
    // The timer keeps the process alive, so that the later phases run even if a hook waits for nothing.
    const late = Promise.withResolvers<void>();
    const timer = setTimeout(late.resolve, limitMs);
    await Promise.race([Promise.all(ends), late.promise]);
    clearTimeout(timer);
    if (unfinished > 0)
      this.log.warn({ event: 'stopPhaseTimedOut', phase, unfinished }, 'a service did not stop in time');
  }
}
