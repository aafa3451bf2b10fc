import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { openPage } from '../../support/browser';
import { visibleWords } from '../visible-words';

const desktop = { width: 1280, height: 720 };
const variants: Readonly<Record<string, BrowserContextOptions>> = {
  light: { colorScheme: 'light', viewport: desktop },
  dark: { colorScheme: 'dark', viewport: desktop },
  wide: { colorScheme: 'light', viewport: { width: 1920, height: 1080 } },
  phone: { colorScheme: 'light', viewport: { width: 390, height: 844 } },
  chinese: { colorScheme: 'light', viewport: desktop, locale: 'zh-CN' },
};
/** Live pages never stop sending requests, but their content settles within this time. */
const settleMs = 1_500;

export interface Shot {
  /** The file is named `NAME-VARIANT`, followed by the suffix. */
  readonly name: string;
  readonly suffix?: string;
  readonly url: string;
  readonly before?: (page: Page) => Promise<unknown>;
  readonly after?: () => Promise<unknown>;
}

/** Takes the pictures whose names match, and prints the visible words of each light one. */
export class Camera {
  constructor(
    private readonly browser: Browser,
    private readonly folder: string,
    private readonly wanted: RegExp,
  ) {}

  wants(names: readonly string[], suffix = ''): boolean {
    return names.some((name) =>
      Object.keys(variants).some((variant) => this.wanted.test(`${name}-${variant}${suffix}`)),
    );
  }

  async shoot({ name, suffix = '', url, before, after }: Shot): Promise<void> {
    for (const [variant, options] of Object.entries(variants)) {
      const file = `${name}-${variant}${suffix}`;
      if (!this.wanted.test(file)) continue;
      const { page, close, faults } = await openPage(this.browser, options);
      await before?.(page);
      await page.goto(url);
      await page.locator('main').waitFor();
      await sleep(settleMs);
      // Take the screenshot even if the page does not finish loading.
      await page
        .waitForFunction(() => !document.querySelector('.skeleton'), null, { timeout: 10_000 })
        .catch(() => undefined);
      await page.screenshot({ path: path.join(this.folder, `${file}.png`) });
      if (variant === 'light') {
        const { inView, onPage } = await visibleWords(page);
        console.log(`${file}: ${inView} words in view, ${onPage} on the page`);
      }
      for (const fault of faults) console.error(`${file}: ${fault}`);
      await close();
      await after?.();
    }
  }
}
