/**
 * During a navigation, the old page may still update the URL, for example with the tree's expanded znodes or a
 * throttled filter. The router treats such an update as a newer navigation and cancels the pending one. So until the
 * new page arrives, these updates go to the browser history (for the back button) but are hidden from the router.
 */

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
  private isInstalled = false;

  /** `normalize` makes the URLs from links and from the router comparable. */
  constructor(
    private readonly history: Pick<History, 'pushState' | 'replaceState' | 'state'>,
    private readonly currentUrl: () => string,
    private readonly normalize: (url: string) => string,
  ) {}

  /** Called when a navigation starts. The router has already patched the history by then. */
  start(to: string): void {
    this.pendingNavigation = {
      from: this.normalize(this.currentUrl()),
      to: this.normalize(to),
      isInterrupted: false,
    };
    if (this.isInstalled) return;
    this.isInstalled = true;
    const { history } = this;
    const push = history.pushState.bind(history);
    const replace = history.replaceState.bind(history);
    history.pushState = (state: unknown, title, url) => {
      const isHiddenFromRouter =
        this.pendingNavigation !== null && !this.pendingNavigation.isInterrupted && !isRouterState(state);
      if (!isHiddenFromRouter) this.pendingNavigation = null;
      push(isHiddenFromRouter ? history.state : state, title, url);
    };
    history.replaceState = (state: unknown, title, url) => {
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

  /** Whether the navigation has arrived. A late write of the old page's earlier URL does not count. */
  private hasArrived({ from, to }: PendingNavigation, url: string | URL | null | undefined): boolean {
    const target = this.normalize(String(url ?? this.currentUrl()));
    return target === to || pageOf(target) !== pageOf(from);
  }
}

const isRouterState = (state: unknown): boolean => (state as RouterState | null)?.__NA === true;
const pageOf = (target: string): string => target.split('?')[0]!;
