import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { startMember } from '../support/member';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage } from './scene';

test('a loss of data is acknowledged as intended with the keyboard, and the same button undoes that', async () => {
  const first = await startMember('zoodeck');
  const client = connectTo(first.port);
  const create = () => client.create('/order-', null, openAcl, 'persistentSequential');
  await Promise.all(Array.from({ length: 30 }, create));
  await client.close();
  const stage = await setStage([first], {
    config: JSON.stringify({ clusters: [{ id: 'test', connect: first.address }] }),
  });
  onTestFinished(() => stage.stop());
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'test', 'overview'));
  await page.locator('[data-verdict]:not([data-verdict=reading])').waitFor();

  await first.stop();
  const wiped = await startMember('zoodeck', { port: first.port });
  onTestFinished(() => wiped.stop());
  const verdict = page.locator('[data-verdict=dataLost]');
  const problem = page.locator('[data-problem=dataLost]');
  await verdict.waitFor();
  await problem.getByRole('button', { expanded: false }).first().click();
  await problem.getByRole('button', { name: 'Acknowledge as intended' }).press('Enter');
  await problem.getByText('(acknowledged as intended)').waitFor();
  await verdict.waitFor({ state: 'detached' });
  expect(await axeFaults(page)).toEqual([]);

  await problem.getByRole('button', { name: 'Undo acknowledgement' }).and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Enter');
  await verdict.waitFor();
  expect(faults).toEqual([]);
  await close();
});
