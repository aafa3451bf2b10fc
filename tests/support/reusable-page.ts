import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';

/**
 * A page that the next test can use again. It then has no cookies, storage, history or script state, but Chromium still has
 * the console's scripts, loaded and compiled.
 */

/** The effects of these methods outlast a navigation, and `reset` does not undo them. */
const lastingOnBoth = ['route', 'routeWebSocket', 'addInitScript', 'exposeFunction', 'exposeBinding'];
const lastingOnPage = [...lastingOnBoth, 'setExtraHTTPHeaders', 'setDefaultTimeout', 'addLocatorHandler'];
const lastingOnContext = [
  ...lastingOnBoth,
  ...['setExtraHTTPHeaders', 'setOffline', 'grantPermissions', 'newPage', 'newCDPSession'],
];
const lastingOnClock = ['install', 'pauseAt', 'setFixedTime', 'setSystemTime', 'runFor', 'fastForward'];

const events = ['console', 'pageerror', 'request', 'response', 'requestfailed', 'dialog', 'download'];

function onCall(object: object, methods: readonly string[], notice: () => void): void {
  for (const name of methods) {
    const method = Reflect.get(object, name) as (...args: unknown[]) => unknown;
    Reflect.set(object, name, (...args: unknown[]) => {
      notice();
      return method.apply(object, args);
    });
  }
}

/** A page may still be loading, and a route handler that outlives its context would throw outside of any test. */
export async function closeContext(context: BrowserContext): Promise<void> {
  await Promise.allSettled(context.pages().map((page) => page.unrouteAll({ behavior: 'ignoreErrors' })));
  await context.close();
}

export class ReusablePage {
  onCspViolation = (_text: string): void => undefined;
  private isChanged = false;
  private readonly origins = new Set<string>();

  private constructor(
    readonly page: Page,
    private readonly options: BrowserContextOptions,
    private readonly clearHistory: () => Promise<unknown>,
  ) {}

  static async open(browser: Browser, options: BrowserContextOptions): Promise<ReusablePage> {
    const context = await browser.newContext(options);
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    const reusable = new ReusablePage(page, options, () => session.send('Page.resetNavigationHistory'));
    // Only catches hangs: a busy machine must not fail a page.
    page.setDefaultTimeout(60_000);
    await page.exposeFunction('reportCspViolation', (text: string) => reusable.onCspViolation(text));
    await page.addInitScript(() => {
      document.addEventListener('securitypolicyviolation', (event) => {
        const report = Reflect.get(window, 'reportCspViolation') as (text: string) => void;
        report(`${event.violatedDirective} ${event.blockedURI}`);
      });
    });
    page.on('framenavigated', (frame) => reusable.origins.add(new URL(frame.url()).origin));
    const notice = () => void (reusable.isChanged = true);
    onCall(page, lastingOnPage, notice);
    onCall(context, lastingOnContext, notice);
    onCall(context.clock, lastingOnClock, notice);
    return reusable;
  }

  /** Returns false if the page cannot be made like a new one. Only the storage of its current origin can be cleared. */
  async reset(): Promise<boolean> {
    const { page } = this;
    const { origin } = new URL(page.url());
    const hasLeftOrigin =
      origin === 'null' || [...this.origins].some((one) => one !== origin && one !== 'null');
    if (this.isChanged || hasLeftOrigin || page.isClosed() || page.context().pages().length > 1) return false;
    for (const event of events) page.removeAllListeners(event);
    this.onCspViolation = () => undefined;
    // This fails if the test has left a navigation running.
    return this.clear().then(
      () => true,
      () => false,
    );
  }

  private async clear(): Promise<void> {
    const { page } = this;
    await page.evaluate(() => {
      // The console saves drafts until its page is gone.
      Storage.prototype.setItem = () => undefined;
      localStorage.clear();
      sessionStorage.clear();
    });
    await page.goto('about:blank');
    this.origins.clear();
    const { colorScheme = 'light', reducedMotion, forcedColors = 'none', viewport } = this.options;
    await Promise.all([
      this.clearHistory(),
      page.context().clearCookies(),
      page.emulateMedia({ colorScheme, reducedMotion, forcedColors, media: null }),
      page.setViewportSize(viewport!),
      page.mouse.move(-1, -1),
    ]);
  }
}
