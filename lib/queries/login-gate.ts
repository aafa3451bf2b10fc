import { Listeners, Store } from '@/lib/base/store';

/**
 * Holds requests after the login has expired, so that no input is lost. They continue after the user logs in again in a
 * dialog. If the user dismisses the dialog (to copy their input), reads fail and the next change reopens it.
 */
export type GateState = 'open' | 'asking' | 'dismissed';

export class LoginGate {
  private readonly state = new Store<GateState>('open');
  /** The login has ended, and the page is about to be replaced. It must not ask for a login, or about unsaved input. */
  isLeaving = false;
  private waiting: ((loggedIn: boolean) => void)[] = [];
  private readonly loginListeners = new Listeners();

  readonly get = this.state.get;
  readonly subscribe = this.state.subscribe;
  readonly onLogin = this.loginListeners.subscribe;

  /** Resolves to true if the request may be sent again, and to false if the login dialog was dismissed. */
  wait(isChange: boolean): Promise<boolean> {
    if (this.isLeaving && !isChange) return Promise.resolve(false);
    if (this.get() === 'dismissed' && !isChange) return Promise.resolve(false);
    this.state.set('asking');
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  readonly ask = (): void => this.state.set('asking');

  readonly dismiss = (): void => {
    this.state.set('dismissed');
    this.settle(false);
  };

  readonly resume = (): void => {
    this.state.set('open');
    this.settle(true);
    this.loginListeners.notify();
  };

  private settle(loggedIn: boolean): void {
    const waiting = this.waiting;
    this.waiting = [];
    for (const resolve of waiting) resolve(loggedIn);
  }
}

export const loginGate = new LoginGate();
