/**
 * Holds requests after the login has expired, so that no input is lost. They continue after the user logs in again in a
 * dialog. If the user dismisses the dialog (to copy their input), reads fail and the next change reopens it.
 */
export type GateState = 'open' | 'asking' | 'dismissed';

export class LoginGate {
  private state: GateState = 'open';
  /** The user has logged out, and the page is about to be replaced. Its remaining reads must not open the dialog. */
  isLeaving = false;
  private waiting: ((loggedIn: boolean) => void)[] = [];
  private readonly listeners = new Set<() => void>();
  private readonly loginListeners = new Set<() => void>();

  readonly get = (): GateState => this.state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly onLogin = (listener: () => void): (() => void) => {
    this.loginListeners.add(listener);
    return () => this.loginListeners.delete(listener);
  };

  /** Resolves to true if the request may be sent again, and to false if the login dialog was dismissed. */
  wait(isChange: boolean): Promise<boolean> {
    if (this.isLeaving && !isChange) return Promise.resolve(false);
    if (this.state === 'dismissed' && !isChange) return Promise.resolve(false);
    this.setState('asking');
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  readonly ask = (): void => this.setState('asking');

  readonly dismiss = (): void => {
    this.setState('dismissed');
    this.settle(false);
  };

  readonly resume = (): void => {
    this.isLeaving = false;
    this.setState('open');
    this.settle(true);
    for (const listener of this.loginListeners) listener();
  };

  private settle(loggedIn: boolean): void {
    const waiting = this.waiting;
    this.waiting = [];
    for (const resolve of waiting) resolve(loggedIn);
  }

  private setState(state: GateState): void {
    if (state === this.state) return;
    this.state = state;
    for (const listener of this.listeners) listener();
  }
}

export const loginGate = new LoginGate();
