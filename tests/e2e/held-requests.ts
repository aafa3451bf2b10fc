import type { Page } from 'playwright-core';

/** Holds back the page's matching requests until the returned function is called. */
export async function holdRequests(page: Page, matches: (url: URL) => boolean): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(matches, (route) => released.then(() => route.continue()));
  return release;
}
