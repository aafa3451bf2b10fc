import { keyOf, type Notice } from './notices';

/** Retries failed deliveries with exponential backoff, or at once if there is a new notice. Pure. */

const firstRetryMs = 10_000;
const retryMaxMs = 10 * 60_000;

const nameOf = ({ status, condition }: Notice): string =>
  `${status} ${condition.tone} ${condition.cannotRun === true} ${keyOf(condition)}`;

export class Attempts {
  private failures = 0;
  private retryAt = 0;
  private tried: ReadonlySet<string> = new Set();

  isDue(notices: readonly Notice[], now: number): boolean {
    const isClockSetBack = this.retryAt - now > retryMaxMs;
    return now >= this.retryAt || isClockSetBack || notices.some((notice) => !this.tried.has(nameOf(notice)));
  }

  failed(notices: readonly Notice[], now: number): void {
    this.retryAt = now + Math.min(retryMaxMs, firstRetryMs * 2 ** this.failures);
    this.failures += 1;
    this.tried = new Set(notices.map(nameOf));
  }

  reset(): void {
    this.failures = 0;
    this.retryAt = 0;
    this.tried = new Set();
  }
}
