import {
  chromium,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type Page,
} from 'playwright-core';

/**
 * Launches the system's Chromium with all outgoing background traffic disabled. Uses the headless shell, because the
 * full browser's own UI consists of web pages that cost as much as ours. `localNames` are host names that resolve to
 * this machine.
 */
export function launchBrowser(options: { readonly localNames?: readonly string[] } = {}): Promise<Browser> {
  const { localNames = [] } = options;
  return chromium.launch({
    executablePath: '/usr/bin/chromium-headless-shell',
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--in-process-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      // Pages live for seconds, so V8's top-tier compiler never pays off. Only their hottest functions get the mid-tier
      // one.
      '--js-flags=--no-turbofan --invocation-count-for-maglev=3000',
      `--host-resolver-rules=${localNames.map((name) => `MAP ${name} 127.0.0.1`).join(', ')}`,
    ],
  });
}

let shared: Promise<Browser> | undefined;

/** One Chromium for all files of a worker. It exits with the worker, so call `closePages` instead of closing it. */
export function sharedBrowser(): Promise<Browser> {
  return (shared ??= launchBrowser());
}

export async function openPages(): Promise<Page[]> {
  return (await shared)?.contexts().flatMap((context) => context.pages()) ?? [];
}

/** A page may still be loading, and a route handler that outlives its context would throw outside of any test. */
async function closeContext(context: BrowserContext): Promise<void> {
  await Promise.allSettled(context.pages().map((page) => page.unrouteAll({ behavior: 'ignoreErrors' })));
  await context.close();
}

export async function closePages(): Promise<void> {
  await Promise.all((await shared)?.contexts().map(closeContext) ?? []);
}

/** A page that records the errors that a user would never see: CSP violations, console errors and uncaught exceptions. */
export interface WatchedPage {
  readonly page: Page;
  /** The errors so far, one line each. */
  readonly faults: string[];
  close(): Promise<void>;
}

/** Benchmarks also open pages, and must get the same responses as users. */
const isTest = process.env.VITEST !== undefined;

export async function openPage(
  browser: Browser,
  { isCompressed = !isTest, ...options }: BrowserContextOptions & { readonly isCompressed?: boolean } = {},
  expected: readonly RegExp[] = [],
): Promise<WatchedPage> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    locale: 'en-GB',
    // Without a GPU, each spinner costs 60 frames a second for as long as a test waits.
    reducedMotion: 'reduce',
    ...options,
    // Each console would spend a second or two on compressing its scripts. sub-path.test.ts and proxied.test.ts cover that.
    extraHTTPHeaders: {
      ...(isCompressed ? {} : { 'accept-encoding': 'identity' }),
      ...options.extraHTTPHeaders,
    },
  });
  const page = await context.newPage();
  // Only catches hangs: a busy machine must not fail a page.
  page.setDefaultTimeout(60_000);
  const faults: string[] = [];
  const note = (text: string) => {
    if (!expected.some((pattern) => pattern.test(text))) faults.push(text);
  };
  page.on('console', (message) => {
    if (message.type() === 'error') note(`console: ${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => note(`thrown: ${error.message}`));
  await page.exposeFunction('reportCspViolation', (text: string) => note(`CSP: ${text}`));
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) => {
      const report = (window as unknown as { reportCspViolation: (text: string) => void }).reportCspViolation;
      report(`${event.violatedDirective} ${event.blockedURI}`);
    });
  });
  return { page, faults, close: () => closeContext(context) };
}
