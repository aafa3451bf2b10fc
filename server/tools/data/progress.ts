import { errors } from '@/lib/command/output';

/** A progress line that is updated in place. It prints nothing unless standard error is a terminal. */

const everyMs = 200;

export class Progress {
  private shownAt = 0;
  private isShown = false;

  show(text: string): void {
    const now = performance.now();
    if (!errors.isTerminal || now - this.shownAt < everyMs) return;
    this.shownAt = now;
    this.isShown = true;
    errors.write(`\r\u001b[K${text}`);
  }

  clear(): void {
    if (this.isShown) errors.write('\r\u001b[K');
    this.isShown = false;
  }
}

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count.toLocaleString('en')} ${count === 1 ? one : many}`;
