/**
 * Hides a page's changes of its own URL from Next's router, which would render the whole frame for each. It would also
 * take such a change for a newer navigation, and cancel a pending one. Pages read their URL with `useAddressQuery`.
 *
 * So the router's URL can be out of date. It writes that URL back whenever it renders without a navigation, as for a
 * new language. Such a write keeps the page's URL.
 */

/** Sent to the window when the router has patched the history. */
export const routerReadyEvent = 'zoodeck:router-ready';

/** Next's router marks its own history entries with `__NA`, and ignores writes that have this mark. */
interface RouterState {
  readonly __NA?: boolean;
}

interface PendingNavigation {
  readonly from: string;
  readonly to: string;
  /** The user has interacted since the navigation started, so a new `pushState` takes priority. */
  isInterrupted: boolean;
}

export class NavigationGuard {
  private pendingNavigation: PendingNavigation | null = null;
  /** The page has updated the URL since the last navigation. */
  private isUrlFromPage = false;
  private isInstalled = false;

  /** `normalize` makes the URLs from links and from the router comparable. */
  constructor(
    private readonly history: Pick<History, 'pushState' | 'replaceState' | 'state'>,
    private readonly currentUrl: () => string,
    private readonly normalize: (url: string) => string,
    private readonly onWrite: () => void,
  ) {}

  /** Called when a navigation starts. */
  start(to: string): void {
    this.pendingNavigation = {
      from: this.normalize(this.currentUrl()),
      to: this.normalize(to),
      isInterrupted: false,
    };
    this.isUrlFromPage = false;
    this.patchHistory();
  }

  /** The router must have patched the history already. */
  patchHistory(): void {
    if (this.isInstalled) return;
    this.isInstalled = true;
    const { history } = this;
    const push = history.pushState.bind(history);
    const replace = history.replaceState.bind(history);
    history.pushState = (state: unknown, title, url) => {
      const cancels = this.pendingNavigation?.isInterrupted === true;
      if (isRouterState(state) || cancels) this.pendingNavigation = null;
      this.isUrlFromPage = this.pendingNavigation === null && !isRouterState(state);
      push(isRouterState(state) || cancels ? state : history.state, title, url);
      this.onWrite();
    };
    history.replaceState = (state: unknown, title, url) => {
      if (this.isEcho(state, url)) return replace(state, title, this.currentUrl());
      this.isUrlFromPage ||= this.pendingNavigation === null && !isRouterState(state);
      if (
        this.pendingNavigation !== null &&
        isRouterState(state) &&
        this.hasArrived(this.pendingNavigation, url)
      )
        this.pendingNavigation = null;
      replace(isRouterState(state) ? state : history.state, title, url);
      this.onWrite();
    };
  }

  /** Called when the user clicks or presses a key. */
  noteInteraction(): void {
    if (this.pendingNavigation !== null) this.pendingNavigation.isInterrupted = true;
  }

  /** Whether the router writes back an older URL of the page. A page that hides a write passes the current state. */
  private isEcho(state: unknown, url: string | URL | null | undefined): boolean {
    if (!this.isUrlFromPage || !isRouterState(state) || state === this.history.state) return false;
    return pageOf(this.normalize(String(url))) === pageOf(this.normalize(this.currentUrl()));
  }

  /** Whether the navigation has arrived. A late write of the old page's earlier URL does not count. */
  private hasArrived({ from, to }: PendingNavigation, url: string | URL | null | undefined): boolean {
    const target = this.normalize(String(url ?? this.currentUrl()));
    return target === to || pageOf(target) !== pageOf(from);
  }
}

const isRouterState = (state: unknown): boolean => (state as RouterState | null)?.__NA === true;
const pageOf = (target: string): string => target.split('?')[0]!;
