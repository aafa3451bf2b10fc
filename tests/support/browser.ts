import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { closeContext, ReusablePage } from './reusable-page';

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

/** The pages that tests have closed, by their options. */
const spare = new Map<ReusablePage, string>();
const spareMax = 3;

async function contextsInUse() {
  const unused = [...spare.keys()].map(({ page }) => page.context());
  return (await shared)?.contexts().filter((context) => !unused.includes(context)) ?? [];
}

export async function openPages(): Promise<Page[]> {
  return (await contextsInUse()).flatMap((context) => context.pages());
}

/** Closes the pages that tests have left open. */
export async function closePages(): Promise<void> {
  await Promise.all((await contextsInUse()).map(closeContext));
}

function takeSpare(browser: Browser, key: string): ReusablePage | undefined {
  const fits = ([{ page }, own]: [ReusablePage, string]) =>
    own === key && page.context().browser() === browser;
  const [found] = [...spare].find(fits) ?? [];
  if (found !== undefined) spare.delete(found);
  return found;
}

async function release(used: ReusablePage, key: string): Promise<void> {
  if (!(await used.reset())) return closeContext(used.page.context());
  spare.set(used, key);
  if (spare.size <= spareMax) return;
  const [oldest] = spare.keys();
  spare.delete(oldest!);
  await closeContext(oldest!.page.context());
}

/** A page that records the errors that a user would never see: CSP violations, console errors and uncaught exceptions. */
export interface WatchedPage {
  readonly page: Page;
  /** The errors so far, one line each. */
  readonly faults: string[];
  close(): Promise<void>;
}

/** Benchmarks also open pages, and must get the same responses as new users. */
const isTest = process.env.VITEST !== undefined;

export interface PageOptions extends BrowserContextOptions {
  readonly isCompressed?: boolean;
  /** The page has nothing in its cache. Otherwise it may be one that an earlier test has closed (reusable-page.ts). */
  readonly isCold?: boolean;
}

export async function openPage(
  browser: Browser,
  { isCompressed = !isTest, isCold = !isTest, ...own }: PageOptions = {},
  expected: readonly RegExp[] = [],
): Promise<WatchedPage> {
  const options: BrowserContextOptions = {
    viewport: { width: 1280, height: 800 },
    locale: 'en-GB',
    // Without a GPU, each spinner costs 60 frames a second for as long as a test waits.
    reducedMotion: 'reduce',
    ...own,
    // Each console would spend a second or two on compressing its scripts. sub-path.test.ts and proxied.test.ts cover that.
    extraHTTPHeaders: { ...(isCompressed ? {} : { 'accept-encoding': 'identity' }), ...own.extraHTTPHeaders },
  };
  const key = JSON.stringify(options);
  const used = (isCold ? undefined : takeSpare(browser, key)) ?? (await ReusablePage.open(browser, options));
  const { page } = used;
  const faults: string[] = [];
  const note = (text: string) => {
    if (!expected.some((pattern) => pattern.test(text))) faults.push(text);
  };
  page.on('console', (message) => {
    if (message.type() === 'error') note(`console: ${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => note(`thrown: ${error.message}`));
  used.onCspViolation = (text) => note(`CSP: ${text}`);
  // A second call must not reset the page of the next test.
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= isCold ? closeContext(page.context()) : release(used, key));
  return { page, faults, close };
}
