import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { startMember } from '../support/member';
import { Writer } from '../support/writer';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage, type Stage } from './scene';
import { chooseAction } from './znode-menu';

// Tests job plans in the browser, between a trial cluster and a production cluster.
let stage: Stage;
let writer: Writer;
beforeAll(async () => {
  const members = [await startMember('zoodeck'), await startMember('zoodeck')];
  writer = new Writer(members[0]!.port);
  const config = [
    'clusters:',
    `  - { id: trial, label: Trial, color: teal, connect: "${members[0]!.address}" }`,
    `  - { id: live, label: Live, color: red, production: true, connect: "${members[1]!.address}" }`,
    '',
  ].join('\n');
  stage = await setStage(members, { config });
});
afterAll(() => stage?.stop());

test('a copy to production names the cluster everywhere, and lists each change of its plan', async () => {
  await writer.create('/shop', 'root');
  for (let index = 0; index < 120; index += 1)
    await writer.create(`/shop/n${String(index).padStart(3, '0')}`, `value ${index}`);
  const { page, faults, close } = await stage.open({}, [/404/]);
  const dialog = page.getByRole('dialog');
  await page.goto(pageUrl(stage.console.url, 'trial', 'tree', '/shop'));
  await chooseAction(page, 'Duplicate…');
  await dialog.getByRole('combobox', { name: 'To cluster' }).click();
  await page.getByRole('option', { name: /Live/ }).click();

  await dialog.getByRole('button', { name: 'Copy 121 znodes on Live' }).waitFor();
  expect(await dialog.innerText()).toMatch(/From\s+Trial\s+\/shop\s+To cluster\s+Live\s+Production/i);
  await dialog.getByRole('button', { name: 'Details' }).click();
  await dialog.getByText('1–100 of 121').waitFor();
  await dialog.getByRole('button', { name: 'Next' }).click();
  await dialog.getByText('101–121 of 121').waitFor();
  const last = dialog.getByRole('list', { name: 'Changes in this order' }).getByRole('button').last();
  const number = Number(/\d+$/.exec(await last.innerText())?.[0]);
  await last.click();
  await dialog.getByText(`value ${number}`, { exact: true }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Copy 121 znodes on Live' }).click();
  await page.getByText('Copied /shop → /shop').waitFor();

  await page.goto(`${stage.console.url}${pagePaths.jobs('live')}`);
  const row = page.locator('[data-change]').filter({ hasText: 'Copied' }).filter({ hasText: 'Trial' });
  await row.waitFor();
  await page.goto(pageUrl(stage.console.url, 'live', 'changes'));
  await row.waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a plan with a single change shows it expanded', async () => {
  await writer.create('/alone', 'the only value');
  const { page, faults, close } = await stage.open({}, [/404/]);
  const dialog = page.getByRole('dialog');
  await page.goto(pageUrl(stage.console.url, 'trial', 'tree', '/alone'));
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: /^Delete/ }).click();
  await dialog.getByText('the only value').waitFor();
  await dialog.getByRole('button', { name: 'Delete 1 znode', exact: true }).click();
  await page.getByText('Deleted /alone').waitFor();
  expect(faults).toEqual([]);
  await close();
});
