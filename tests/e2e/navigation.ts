import type { Page } from 'playwright-core';
import { afterAll, expect } from 'vitest';
import type { WatchedPage } from '../support/browser';

/** Next's router, which it exposes for tools. */
type NextWindow = Window & { next: { router: { push(url: string): void } } };

/**
 * Opens an address of the same console as its links do, without loading the scripts again. Caches, toasts and
 * dialogs of the frame stay. Use `goto` where the server's HTML or an empty cache matters.
 */
export async function navigate(page: Page, url: string): Promise<void> {
  if (page.url() === 'about:blank') return void (await page.goto(url));
  // Nothing would show when the router is done.
  if (page.url() === url) return;
  // The router writes this when it has started.
  await page.waitForFunction(() => history.state !== null);
  await page.evaluate((to) => (window as unknown as NextWindow).next.router.push(to), url);
  const wanted = new URL(url);
  await page.waitForURL(
    ({ pathname, searchParams }) =>
      pathname === wanted.pathname &&
      [...wanted.searchParams].every(([name, value]) => searchParams.get(name) === value),
  );
}

export type Visit = (url: string, look: (page: Page) => Promise<void>) => Promise<void>;

/** One page for the tests of a suite that only read. After a failure, the next test gets a new one. */
export function sharedPage(open: () => Promise<WatchedPage>): Visit {
  let kept: WatchedPage | undefined;
  afterAll(() => kept?.close());
  return async (url, look) => {
    const watched = kept ?? (await open());
    kept = undefined;
    await navigate(watched.page, url);
    await look(watched.page);
    expect(watched.faults).toEqual([]);
    kept = watched;
  };
}
