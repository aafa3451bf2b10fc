import 'server-only';
import { median } from '@/lib/base/median';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';

/** Decides whether the console is overloaded: it keeps falling behind, or cannot open connections. */

export interface Overload {
  readonly since: number;
  /** `eventLoop`: too much work or too little CPU. `resources`: no free file descriptors or socket memory. */
  readonly cause: 'eventLoop' | 'resources';
  /** How long a request typically waits for its turn. 0 for `resources`. */
  readonly delayMs: number;
}

const beatMs = 125;
/** Loading the code stalls a new process, above all on a busy machine. */
const startupMs = 10_000;
const windowMs = 30_000;
/** A turn of the event loop that takes this long is a stall. */
const stallMs = 400;
/** Stalls must fill this much of the window. The lower limit for the end prevents flapping. */
const stalledMs = { begin: 12_000, end: 3_000 };
/** A single long stall, such as a paused virtual machine, is not an overload. */
const stallCountsMaxMs = 5_000;

/** Times are monotonic. Pure. */
export class OverloadDetector {
  private stalls: { readonly began: number; readonly end: number; readonly ms: number }[] = [];
  /** The time of the window, in which long stalls are shortened so that several of them fit. */
  private elapsedMs = 0;
  private stalledSince: number | null = null;
  private exhausted: { readonly since: number; readonly last: number } | null = null;

  /** Records a turn of the event loop that has just ended. */
  noteTurn(now: number, turnMs: number): void {
    this.elapsedMs += Math.min(turnMs, stallCountsMaxMs);
    if (turnMs >= stallMs) this.stalls.push({ began: now - turnMs, end: this.elapsedMs, ms: turnMs });
    if (this.stalls.length === 0) return;
    this.stalls = this.stalls.filter(({ end }) => this.elapsedMs - end <= windowMs);
    const total = this.stalls.reduce((sum, { ms }) => sum + Math.min(ms, stallCountsMaxMs), 0);
    if (total < stalledMs.end) this.stalledSince = null;
    else if (total >= stalledMs.begin) this.stalledSince ??= this.stalls[0]!.began;
  }

  noteExhaustion(now: number): void {
    const continues = this.exhausted !== null && now - this.exhausted.last <= windowMs;
    this.exhausted = { since: continues ? this.exhausted!.since : now, last: now };
  }

  read(now: number): Overload | null {
    if (this.exhausted !== null && now - this.exhausted.last <= windowMs)
      return { since: this.exhausted.since, cause: 'resources', delayMs: 0 };
    if (this.stalledSince === null) return null;
    const delayMs = Math.round(median(this.stalls.map(({ ms }) => ms)) ?? 0);
    return { since: this.stalledSince, cause: 'eventLoop', delayMs };
  }
}

class OverloadMonitor {
  readonly detector = new OverloadDetector();
  current: Overload | null = null;
  readonly measuresSince = clock.now();
  private readonly startedAt = performance.now();
  private beatAt = performance.now();
  readonly timer = setInterval(() => this.beat(), beatMs).unref();

  private beat(): void {
    const now = performance.now();
    if (now - this.startedAt > startupMs) this.detector.noteTurn(now, now - this.beatAt);
    this.beatAt = now;
    const before = this.current;
    const found = this.detector.read(now);
    this.current = found && { ...found, since: before?.since ?? Math.round(clock.now() - now + found.since) };
    if ((before === null) === (found === null)) return;
    const { log } = consoleHost();
    if (found === null) log.info({ event: 'overloadEnded' }, 'the console is no longer overloaded');
    else log.warn({ event: 'overloaded', ...this.current }, 'the console is overloaded');
  }
}

const monitor = singleton<OverloadMonitor>('overload', () => {
  const made = new OverloadMonitor();
  onStop('work', () => {
    clearInterval(made.timer);
    monitor.drop();
  });
  return made;
});

/** Returns null while the console keeps up. Measuring begins with the first call. */
export const overload = (): Overload | null => monitor().current;

/** Whether the console has measured itself for long enough to notice an overload. */
export const isLoadMeasured = (now: number): boolean =>
  Math.abs(now - monitor().measuresSince) >= startupMs + windowMs;

/** Records that the console could not open a connection for lack of its own resources. */
export const noteExhaustion = (): void => monitor().detector.noteExhaustion(performance.now());
