import { afterAll, beforeAll, expect, test } from 'vitest';
import { pages } from '@/components/layout/pages';
import { shortcutTable } from '@/components/ui/shortcuts';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl, screens } from './pages';
import { sharedScene, type Scene } from './scene';

// Tests the keyboard shortcuts dialog.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

test.each(screens)('lists every shortcut in $locale at $viewport.width pixels', async (screen) => {
  const { page, faults, close } = await scene.open(screen);
  await page.goto(pageUrl(scene.console.url, 'zoodeck', 'overview'));
  await page.getByRole('region').first().waitFor();
  await page.keyboard.press('?');
  const sheet = page.getByRole('dialog');
  await sheet.waitFor();
  const shortcuts = Object.values(shortcutTable).flatMap((group) => Object.keys(group));
  expect(await sheet.locator('dt').count()).toBe(shortcuts.length + pages.length);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const overflow = await sheet.evaluate((element) => element.scrollWidth - element.clientWidth);
  expect(overflow).toBeLessThanOrEqual(0);
  await page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
  // A chord from the last section opens the page that it names.
  await page.keyboard.press('g');
  await page.keyboard.press('h');
  await page.waitForURL(/\/changes/);
  // The dialog also opens from the tree, where letters jump to names.
  await page.keyboard.press('g');
  await page.keyboard.press('t');
  await page.waitForURL(/\/tree/);
  await page.getByRole('tree').focus();
  await page.keyboard.press('?');
  await sheet.waitFor();
  expect(faults).toEqual([]);
  await close();
});
