import type { Page } from 'playwright-core';
import { afterAll, expect } from 'vitest';
import type { WatchedPage } from '../support/browser';

/** The Next.js router, which Next.js exposes for tools. */
type NextWindow = Window & { next: { router: { push(url: string): void } } };

/**
 * Navigates within the same console like a link, without reloading the scripts. Caches, toasts and the frame's dialogs
 * are kept. Use `goto` if the server's HTML or an empty cache matters.
 */
export async function navigate(page: Page, url: string): Promise<void> {
  if (page.url() === 'about:blank') return void (await page.goto(url));
  // For the same URL, there is no way to detect that the router has finished.
  if (page.url() === url) return;
  // The router sets the history state once it has started.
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

/** Shares one page between a suite's read-only tests. After a failure, the next test gets a new page. */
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
