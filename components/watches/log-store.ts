import { browserStore } from '@/lib/queries/browser-store';
import { watchLogName } from '@/lib/queries/login';
import { parseLog, type WatchLog } from './watch-log';

export const logStore = browserStore(watchLogName, parseLog);
/** The log's position up to which the user has read. Any tab writes it, so it is not part of the log. */
export const seenStore = browserStore(`${watchLogName}-seen`, (text) => Number(text) || 0);

/** Every write wakes all tabs, and there may be fifty events in a second. */
const saveMs = 250;

/** Collects updates of the log, and applies them to the stored one, which the user may have cleared meanwhile. */
export class LogWriter {
  private draft: WatchLog | null = null;
  private updates: ((log: WatchLog) => WatchLog)[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly owner: string) {}

  readonly read = (): WatchLog => this.draft ?? logStore.read(this.owner);

  readonly update = (change: (log: WatchLog) => WatchLog): void => {
    if (this.draft === null) this.timer = setTimeout(this.save, saveMs);
    this.draft = change(this.read());
    this.updates.push(change);
  };

  readonly save = (): void => {
    clearTimeout(this.timer);
    if (this.draft === null) return;
    const log = this.updates.reduce((current, change) => change(current), logStore.read(this.owner));
    this.draft = null;
    this.updates = [];
    logStore.write(this.owner, JSON.stringify(log));
  };
}
