import type { Log, LogFields } from '@/server/runtime/log';

/**
 * A rate-limited log for events that untrusted connections can cause: one line per kind and minute. A kind is the
 * message and its fields without ports and long numbers, so it differs per machine or server but not per connection.
 * The next line reports how many were suppressed.
 */
const minuteMs = 60_000;
/** The maximum number of tracked kinds. Further kinds share one entry. */
const kindsMax = 200;

interface Kind {
  sinceMs: number;
  held: number;
}

export class LimitedLog {
  private readonly kinds = new Map<string, Kind>();

  constructor(
    private readonly log: Pick<Log, 'info' | 'warn'>,
    private readonly nowMs: () => number = () => performance.now(),
    private readonly intervalMs = minuteMs,
  ) {}

  info(sentence: string, fields?: LogFields): void {
    this.limited('info', sentence, fields);
  }

  warn(sentence: string, fields?: LogFields): void {
    this.limited('warn', sentence, fields);
  }

  /** For a sentence with text that a client chooses. `kind` takes its place in the limit. */
  warnAs(kind: string, sentence: string, fields?: LogFields): void {
    this.limited('warn', sentence, fields, kind);
  }

  private limited(level: 'info' | 'warn', sentence: string, fields: LogFields = {}, about = sentence): void {
    const now = this.nowMs();
    const name = [about, ...Object.values(fields)].join(' ').replace(/:\d+|0x[0-9a-f]+|\d{4,}/g, '#');
    if (!this.kinds.has(name) && this.kinds.size >= kindsMax) this.forgetOld(now);
    const key = this.kinds.has(name) || this.kinds.size < kindsMax ? name : '';
    const kind = this.kinds.get(key);
    if (kind !== undefined && now - kind.sinceMs < this.intervalMs) {
      kind.held += 1;
      return;
    }
    this.kinds.set(key, { sinceMs: now, held: 0 });
    const held = kind?.held ?? 0;
    const more = held === 0 ? '' : ` (${held} more like it since the last line.)`;
    this.log[level](`${sentence}${more}`, fields);
  }

  private forgetOld(now: number): void {
    for (const [key, { sinceMs }] of this.kinds) if (now - sinceMs >= this.intervalMs) this.kinds.delete(key);
  }
}
