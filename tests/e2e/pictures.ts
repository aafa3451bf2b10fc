import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { root } from '../support/member';

/** `npm run docs:pictures` sets this variable. */
export const takesPictures = process.env.TUTORIAL_PICTURES === '1';

/** Saves the top of a page in docs/pictures. The pause lets highlights fade, and charts fill. */
export async function savePicture(page: Page, file: string, pauseMs: number, height: number): Promise<void> {
  await page.mouse.move(0, 0);
  await sleep(pauseMs);
  const clip = { x: 0, y: 0, width: page.viewportSize()!.width, height };
  await page.screenshot({ path: path.join(root, 'docs/pictures', file), clip });
}
