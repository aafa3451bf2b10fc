/**
 * During a navigation, the old page may still update the URL, for example with the tree's expanded znodes or a
 * throttled filter. The router treats such an update as a newer navigation and cancels the pending one. So until the
 * new page arrives, these updates go to the browser history (for the back button) but are hidden from the router.
 *
 * The router also writes each update back once it has rendered it. On a slow device, that can replace a newer URL, and
 * the next update would then lose the newer one's parameters. So such a write keeps the page's URL.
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
  /** The page has updated the URL since the last navigation, and the router follows it. */
  private isUrlFromPage = false;
  private isInstalled = false;

  /** `normalize` makes the URLs from links and from the router comparable. */
  constructor(
    private readonly history: Pick<History, 'pushState' | 'replaceState' | 'state'>,
    private readonly currentUrl: () => string,
    private readonly normalize: (url: string) => string,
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
      const isHiddenFromRouter =
        this.pendingNavigation !== null && !this.pendingNavigation.isInterrupted && !isRouterState(state);
      if (!isHiddenFromRouter) this.pendingNavigation = null;
      this.isUrlFromPage = !isHiddenFromRouter && !isRouterState(state);
      push(isHiddenFromRouter ? history.state : state, title, url);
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
      replace(this.pendingNavigation !== null && !isRouterState(state) ? history.state : state, title, url);
    };
  }

  /** Called when the user clicks or presses a key. */
  noteInteraction(): void {
    if (this.pendingNavigation !== null) this.pendingNavigation.isInterrupted = true;
  }

  /** Whether the router writes back one of the page's updates. A page that hides a write passes the current state. */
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
