import { browserStore } from '@/lib/queries/browser-store';

/**
 * Chooses the one tab that reads values and writes the log: the one that the user looked at last. Web Locks would be
 * simpler, but browsers offer them only over HTTPS.
 */

const renewMs = 20_000;
/** Browsers run the timers of a hidden tab only once a minute. */
const expiryMs = 90_000;
/** The time for the previous tab to save its log, and for competing claims to overwrite each other. */
const handoverMs = 300;

interface Lease {
  /** Empty after the tab has left. */
  readonly tab: string;
  /** When that tab last received events. */
  readonly at: number;
}

const store = browserStore('watch-tab', (text): Lease => {
  const [tab = '', at = ''] = (text ?? '').split(' ');
  return { tab, at: Number(at) || 0 };
});

export interface LeasePorts {
  /** `awayMs` is the time in which no tab received events, or null if there was none. */
  readonly gained: (awayMs: number | null) => void;
  readonly lost: () => void;
  /** Whether this tab must keep its stream while it is hidden. */
  readonly needed: (isNeeded: boolean) => void;
}

export class TabLease {
  isHeld = false;
  private readonly tab = Math.random().toString(36).slice(2);
  private readySince: number | null = null;
  private isWanted = true;
  private isGone = false;
  private handover: ReturnType<typeof setTimeout> | null = null;

  constructor(
    private readonly owner: string,
    private readonly ports: LeasePorts,
  ) {}

  /** Competes for the lease until the returned function is called. */
  start(): () => void {
    const ending = new AbortController();
    const { signal } = ending;
    const want = (): void => {
      this.isWanted = true;
      this.check();
    };
    const back = (): void => {
      this.isGone = false;
      want();
    };
    window.addEventListener('focus', want, { signal });
    document.addEventListener('visibilitychange', want, { signal });
    window.addEventListener('pageshow', back, { signal });
    window.addEventListener('pagehide', () => this.leave(), { signal });
    const unsubscribe = store.subscribe(() => this.check());
    const timer = setInterval(() => (this.isMine() ? this.write(this.tab) : this.check()), renewMs);
    this.check();
    return () => {
      ending.abort();
      unsubscribe();
      clearInterval(timer);
      this.leave();
    };
  }

  /** A tab claims the lease only while its stream reports the watches. */
  setReady(isReady: boolean): void {
    this.readySince = isReady ? (this.readySince ?? Date.now()) : null;
    this.check();
  }

  private isMine(): boolean {
    return store.read(this.owner).tab === this.tab;
  }

  private check(): void {
    if (this.isGone) return;
    if (this.isMine()) {
      this.isWanted = false;
      return;
    }
    this.release();
    const { tab, at } = store.read(this.owner);
    const isFree = tab === '' || Date.now() - at > expiryMs;
    this.ports.needed(isFree);
    if (this.readySince === null || !(isFree || (this.isWanted && !document.hidden))) return;
    const awayMs = isFree && at > 0 && this.readySince > at ? this.readySince - at : null;
    this.ports.needed(true);
    this.handover = setTimeout(() => {
      this.handover = null;
      this.isHeld = true;
      this.ports.gained(awayMs);
    }, handoverMs);
    this.write(this.tab);
  }

  private release(): void {
    if (this.handover !== null) clearTimeout(this.handover);
    this.handover = null;
    if (!this.isHeld) return;
    this.isHeld = false;
    this.ports.lost();
  }

  private leave(): void {
    this.isGone = true;
    this.release();
    this.ports.needed(false);
    if (this.isMine()) this.write('');
  }

  private write(tab: string): void {
    store.write(this.owner, `${tab} ${Date.now()}`);
  }
}
