import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';
import { fullDisk } from '../disk/disk-state';
import { isClusterUnreachable } from './failure-cause';

/** The registry to which all background work reports. Health, metrics and the console's problems read it. */

export interface TaskOptions {
  /** The id of a cluster, if the task's failures are a problem of that cluster and not of the console. */
  readonly cluster?: string;
  /** A run that takes longer hangs. The default is 15 minutes. */
  readonly hangsAfterMs?: number;
  /** Its failures are reported by a problem of their own kind, so they are only counted here. */
  readonly hasOwnProblem?: boolean;
  /** Nothing repeats it, so its first failure is a problem. */
  readonly runsOnce?: boolean;
}

export interface TaskFailure {
  readonly name: string;
  readonly state: 'failing' | 'hanging';
  readonly since: number;
  readonly cluster: string | null;
  /** The last error of a failing task. */
  readonly error: unknown;
  readonly hasOwnProblem: boolean;
}

/** The state of all tasks of one name. */
export interface TaskState {
  readonly name: string;
  readonly lastSuccessAt: number | null;
  /** Failed runs since the console started. */
  readonly failures: number;
}

/** The result of the last run. `pending`: a run has begun, and none has a result. */
export type TaskOutcome = 'failed' | 'pending' | 'succeeded' | 'notRun';

interface Entry {
  readonly tasks: Set<Task>;
  lastSuccessAt: number | null;
  failures: number;
  logged: { readonly text: string; readonly at: number } | null;
}

const entries = singleton('backgroundTasks', () => new Map<string, Entry>());
/** Kept apart, because each diagnosis reads them and a large fleet has thousands of tasks. */
const troubled = singleton('troubledTasks', () => new Set<Task>());

function entryOf(name: string): Entry {
  return entries().getOrInsert(name, { tasks: new Set(), lastSuccessAt: null, failures: 0, logged: null });
}

const logAgainMs = 60 * minuteMs;

/** A task that runs rarely would need hours for a third failure. */
const keepsFailing = (count: number, forMs: number): boolean =>
  (count >= 3 && forMs >= minuteMs) || (count >= 2 && forMs >= 30 * minuteMs);

export const isOfFullDisk = (error: unknown): boolean => isDiskFailure(error) && fullDisk() !== null;

/** One piece of background work. Its name becomes a Prometheus label, so it is a constant. It must be stopped. */
export class Task {
  private readonly entry: Entry;
  private failing: { since: number; count: number; error: unknown; isLasting: boolean } | null = null;
  private hangsSince: number | null = null;
  private hasRun = false;
  private hasSucceeded = false;

  constructor(
    private readonly name: string,
    private readonly options: TaskOptions = {},
  ) {
    this.entry = entryOf(name);
    this.entry.tasks.add(this);
  }

  /** Runs the work and reports its outcome. Never rejects. */
  async run(work: () => Promise<void> | void): Promise<void> {
    let stopWatching: (() => void) | undefined;
    this.hasRun = true;
    try {
      const running = work();
      if (running !== undefined) stopWatching = this.watchForHang();
      await running;
      this.succeeded();
    } catch (error) {
      this.failed(error);
    }
    stopWatching?.();
  }

  succeeded(): void {
    this.entry.lastSuccessAt = clock.now();
    this.hasSucceeded = true;
    this.failing = null;
    troubled().delete(this);
  }

  /** Like `failed`, for work that logs its failures itself. */
  countFailure(error: unknown): void {
    if (!this.entry.tasks.has(this)) return;
    this.entry.failures += 1;
    // These have problems of their own, and the task must not take their place when they end.
    if (this.options.runsOnce !== true && (isClusterUnreachable(error) || isOfFullDisk(error))) return;
    const now = clock.now();
    const { since = now, count = 0, isLasting = false } = this.failing ?? {};
    this.failing = {
      since: Math.min(since, now),
      count: count + 1,
      error,
      isLasting: isLasting || this.options.runsOnce === true || keepsFailing(count + 1, now - since),
    };
    if (this.failing.isLasting) troubled().add(this);
  }

  /** Logs the event `<name>Failed`. A full disk fails every run for every cluster, so the same error is logged once an hour. */
  failed(error: unknown): void {
    if (!this.entry.tasks.has(this)) return;
    this.countFailure(error);
    const now = clock.now();
    const { logged } = this.entry;
    if (logged?.text === String(error) && Math.abs(now - logged.at) < logAgainMs) return;
    this.entry.logged = { text: String(error), at: now };
    const { cluster } = this.options;
    consoleHost().log.error({ event: `${this.name}Failed`, cluster, err: error }, 'background work failed');
  }

  /** Ends its problem. A run that fails afterwards is not reported. */
  stop(): void {
    this.entry.tasks.delete(this);
    troubled().delete(this);
  }

  get cluster(): string | null {
    return this.options.cluster ?? null;
  }

  get outcome(): TaskOutcome {
    if (this.failing !== null) return 'failed';
    if (this.hasSucceeded) return 'succeeded';
    return this.hasRun ? 'pending' : 'notRun';
  }

  get trouble(): TaskFailure | null {
    if (this.hangsSince === null && !this.failing?.isLasting) return null;
    const { name, failing, hangsSince } = this;
    const { cluster = null, hasOwnProblem = false } = this.options;
    return hangsSince === null
      ? { name, state: 'failing', since: failing!.since, cluster, error: failing!.error, hasOwnProblem }
      : { name, state: 'hanging', since: hangsSince, cluster, error: null, hasOwnProblem: false };
  }

  /** Timers ignore a wrong time of day. The second one gives a run time to end after the machine has slept. */
  private watchForHang(): () => void {
    const startedAt = clock.now();
    let cancel = clock.after((this.options.hangsAfterMs ?? 15 * minuteMs) - minuteMs, () => {
      cancel = clock.after(minuteMs, () => {
        this.hangsSince = startedAt;
        if (this.entry.tasks.has(this)) troubled().add(this);
      });
    });
    return () => {
      cancel();
      this.hangsSince = null;
    };
  }
}

/** Returns the tasks that have not been stopped, by name. */
export function taskStates(): TaskState[] {
  return [...entries()]
    .filter(([, { tasks }]) => tasks.size > 0)
    .map(([name, { lastSuccessAt, failures }]) => ({ name, lastSuccessAt, failures }));
}

/** For work that becomes a task only with its first failure. */
export function noteSuccess(name: string): void {
  entryOf(name).lastSuccessAt = clock.now();
}

/** Returns the worst outcome among the tasks of this name and cluster, or null if there is no such work now. */
export function taskOutcome(name: string, cluster: string | null): TaskOutcome | null {
  const { tasks = [], lastSuccessAt = null } = entries().get(name) ?? {};
  const outcomes = [...tasks].filter((task) => task.cluster === cluster).map(({ outcome }) => outcome);
  if (outcomes.length === 0) return cluster === null && lastSuccessAt !== null ? 'succeeded' : null;
  return (['failed', 'pending', 'succeeded'] as const).find((one) => outcomes.includes(one)) ?? 'notRun';
}

/** Returns the tasks that keep failing or hang, in the order in which they began to. */
export const taskTroubles = (): TaskFailure[] => [...troubled()].flatMap(({ trouble }) => trouble ?? []);
