import type { Page } from 'playwright-core';

/** Measures a page from the inside, so that the time of the browser's remote control does not count. */

/** An element that a page shows when it has answered. */
export interface Sign {
  readonly selector: string;
  readonly text?: string;
}

type Timed = Window & { answered: Promise<number> };

/** Runs in the page. Resolves in the frame that shows the sign, with the time since the press or the navigation. */
function watchFor({ selector, text = '', isLoad }: Sign & { readonly isLoad: boolean }): void {
  (window as unknown as Timed).answered = new Promise((resolve) => {
    let since = isLoad ? 0 : null;
    for (const kind of ['pointerdown', 'keydown'])
      addEventListener(kind, (event) => (since ??= event.timeStamp), { once: true, capture: true });
    const look = (): void => {
      const isShown = [...document.querySelectorAll(selector)].some((one) => one.textContent.includes(text));
      if (since !== null && isShown) resolve(performance.now() - since);
      else requestAnimationFrame(look);
    };
    look();
  });
}

const answered = (page: Page): Promise<number> => page.evaluate(() => (window as unknown as Timed).answered);

export async function pressMs(page: Page, press: () => Promise<unknown>, sign: Sign): Promise<number> {
  await page.evaluate(watchFor, { ...sign, isLoad: false });
  await press();
  return answered(page);
}

export async function loadMs(page: Page, url: string, sign: Sign): Promise<number> {
  await page.goto(url, { waitUntil: 'commit' });
  await page.evaluate(watchFor, { ...sign, isLoad: true });
  return answered(page);
}

export interface PageTools {
  /** The time for which the page's main thread has worked so far. */
  readonly workMs: () => Promise<number>;
  readonly setRoundTrip: (ms: number) => Promise<unknown>;
}

export async function toolsOf(page: Page): Promise<PageTools> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  await session.send('Network.enable');
  return {
    workMs: async () => {
      const { metrics } = await session.send('Performance.getMetrics');
      return metrics.find(({ name }) => name === 'TaskDuration')!.value * 1000;
    },
    setRoundTrip: (latency) =>
      session.send('Network.emulateNetworkConditions', {
        offline: false,
        latency,
        downloadThroughput: -1,
        uploadThroughput: -1,
      }),
  };
}
