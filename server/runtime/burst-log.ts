import type { Log, LogFields } from './log';

/**
 * A log for events that an operator looks up one by one, such as expired sessions. Each kind may log a burst of lines in
 * a minute. At the end of that minute, one line says how many were left out. Until then a sample is logged every few
 * seconds, so that a reader of the log sees that the events continue.
 */
const intervalMs = 60_000;
export const burstLinesMax = 300;
const sampleEveryMs = 10_000;

type Level = 'info' | 'warn';

interface Burst {
  readonly level: Level;
  readonly timer: NodeJS.Timeout;
  logged: number;
  loggedAtMs: number;
  leftOut: number;
}

export class BurstLog {
  private readonly bursts = new Map<string, Burst>();

  constructor(private readonly log: Pick<Log, Level>) {}

  /** `kind` is a constant. Use the lines' key phrase, so that a search for them also finds how many were left out. */
  info(kind: string, sentence: string, fields?: LogFields): void {
    if (this.admits(kind, 'info')) this.log.info(sentence, fields);
  }

  warn(kind: string, sentence: string, fields?: LogFields): void {
    if (this.admits(kind, 'warn')) this.log.warn(sentence, fields);
  }

  /** Logs the counts that are still due. */
  close(): void {
    for (const [kind, burst] of this.bursts) this.end(kind, burst);
  }

  private admits(kind: string, level: Level): boolean {
    const burst = this.bursts.get(kind) ?? this.begin(kind, level);
    const nowMs = performance.now();
    if (burst.logged >= burstLinesMax && nowMs - burst.loggedAtMs < sampleEveryMs) {
      burst.leftOut += 1;
      return false;
    }
    burst.logged += 1;
    burst.loggedAtMs = nowMs;
    return true;
  }

  private begin(kind: string, level: Level): Burst {
    const burst: Burst = {
      level,
      logged: 0,
      loggedAtMs: 0,
      leftOut: 0,
      timer: setTimeout(() => this.end(kind, burst), intervalMs).unref(),
    };
    this.bursts.set(kind, burst);
    return burst;
  }

  private end(kind: string, { level, timer, leftOut }: Burst): void {
    clearTimeout(timer);
    this.bursts.delete(kind);
    if (leftOut === 0) return;
    this.log[level](`Lines were left out, because the limit is ${burstLinesMax} of a kind per minute.`, {
      kind,
      count: leftOut,
    });
  }
}
