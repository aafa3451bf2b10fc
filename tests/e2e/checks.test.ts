import { afterAll, beforeAll, expect, test } from 'vitest';
import { memberKinds } from '../support/member';
import { axeFaults } from './axe';
import { pageUrl, problemsOn } from './pages';
import { type Scene, setScene } from './scene';

let scene: Scene;
beforeAll(async () => void (scene = await setScene()));
afterAll(() => scene?.stop());

test.each(memberKinds)(
  'a check shows what is wrong before it is saved, and then becomes a problem (%s)',
  async (kind) => {
    for (const path of ['/app', '/app/a', '/app/a/leader', '/app/<b>'])
      await scene.writers[kind].create(path);
    const { page, faults, close } = await scene.open();
    await page.goto(pageUrl(scene.console.url, kind, 'checks'));
    await page.getByText('No checks yet').waitFor();
    await page.getByRole('button', { name: 'Add check' }).press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('Each app has a leader');
    await dialog.getByLabel('Path').fill('/app/*/leader');
    await dialog.getByText('1 of 2 znodes fails').waitFor();
    await dialog.getByText('/app/<b>/leader is missing').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await page.getByText('1 check is failing').waitFor();
    await dialog.waitFor({ state: 'detached' });
    expect(await axeFaults(page)).toEqual([]);
    await page.getByRole('link', { name: 'Overview' }).click();
    await problemsOn(page).getByText('The check “Each app has a leader” fails for 1 of 2 znodes').waitFor();
    await page.goBack();
    await scene.writers[kind].create('/app/<b>/leader');
    await page.getByRole('button', { name: 'Remove Each app has a leader' }).click();
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByText('All 2 znodes pass').waitFor();
    expect(faults).toEqual([]);
    await close();
  },
);
