import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { farTime } from '../support/far-time';
import { startMember, type Member } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl } from './pages';
import { setStage, type Stage } from './scene';
import { chooseAction } from './znode-menu';

// Scheduled backups in the browser: one from the configuration file, one created on the page.
let dir: string;
let folder: string;
let member: Member;
let stage: Stage;
beforeAll(async () => {
  dir = await tempDir('backups');
  folder = path.join(dir, 'mounted');
  mkdirSync(folder);
  member = await startMember('zoodeck');
  const other = await startMember('zoodeck');
  const writer = new Writer(member.port);
  await writer.create('/app');
  await writer.create('/app/settings', 'timeout=30');
  const config = [
    `backupFolders: [${folder}]`,
    'clusters:',
    '  - id: prod',
    `    connect: ${member.address}`,
    '    backups:',
    `      - { name: nightly, paths: [/app], when: 'daily at ${farTime}', timeZone: UTC, folder: ${folder}, keep: 2 }`,
    `  - { id: fresh, connect: '${other.address}' }`,
    '',
  ].join('\n');
  stage = await setStage([member, other], { config });
});
afterAll(async () => {
  await stage?.stop();
  await removeDir(dir);
});

test('shows a configured schedule, and creates, runs, edits and removes one from the tree', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'prod', 'tree', '/app'));
  await chooseAction(page, 'Tools', 'Back up on a schedule…');
  const dialog = page.getByRole('dialog');
  expect(await dialog.getByLabel('Subtrees').inputValue()).toBe('/app');
  await dialog.getByLabel('Name').fill('every hour');
  await dialog.getByLabel('Repeats').click();
  await page.getByRole('option', { name: 'Every few hours' }).click();
  await dialog.getByRole('button', { name: 'Add schedule' }).click();
  const made = page.getByRole('region', { name: 'Files of every hour' });
  await made
    .getByRole('link', { name: /^Download .*_prod_app_/ })
    .first()
    .waitFor();
  await page.getByText('Every 6 hours (', { exact: false }).waitFor();

  const configured = page.getByRole('region', { name: 'Files of nightly' });
  await configured.getByRole('link', { name: /^Download .*_prod_app_/ }).waitFor();
  await page.getByText('From zoodeck.yaml').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    made
      .getByRole('link', { name: /^Download/ })
      .first()
      .click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/^\d{4}-\d\d-\d\dT\d{6}Z_prod_app_[0-9a-f]{8}\.jsonl\.gz$/);

  await page.getByRole('button', { name: /^Actions for/ }).click();
  await page.getByRole('menuitem', { name: 'Edit schedule' }).click();
  await dialog.getByLabel('Files to keep').fill('0');
  await dialog.getByText('Enter a number from 1 to 1000.').waitFor();
  await dialog.getByLabel('Files to keep').fill('3');
  await dialog.getByLabel('Exclude').fill('/other');
  await dialog.getByText('/other is not below any of the subtrees.').waitFor();
  await dialog.getByLabel('Exclude').fill('/app/*/locks');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByText('Latest 3 files').waitFor();
  await page.getByRole('definition').getByText('/app/*/locks').waitFor();

  await page.getByRole('button', { name: /^Actions for/ }).click();
  await page.getByRole('menuitem', { name: 'Remove schedule' }).click();
  await made.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await made
    .getByRole('link', { name: /^Download .*_prod_app_/ })
    .first()
    .waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a backup is restored from its row through a plan', async () => {
  const writer = new Writer(member.port);
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'prod', 'backups'));
  const files = page.getByRole('region', { name: 'Files of nightly' });
  await files.getByRole('link', { name: /^Download .*_prod_app_/ }).waitFor();
  await writer.set('/app/settings', 'timeout=broken');
  await files
    .getByRole('link', { name: /^Compare/ })
    .first()
    .click();
  const changed = page.getByRole('list', { name: 'Differences' });
  expect(await changed.getByRole('insertion').innerText()).toContain('broken');
  await page.getByRole('button', { name: 'Swap sides' }).click();
  await page.getByText('after a sync from the backup').waitFor();
  await changed.getByRole('deletion').getByText('broken').waitFor();
  await page.goto(pageUrl(stage.console.url, 'prod', 'backups'));
  await files
    .getByRole('button', { name: /^Restore/ })
    .first()
    .click();
  const dialog = page.getByRole('dialog');
  await expect.poll(() => dialog.getByLabel('Into path').inputValue()).toBe('/app');
  const copies = path.join(stage.console.dataDir, 'console', 'uploads');
  expect(readdirSync(copies)).toHaveLength(1);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await until('the copy is dropped', () => readdirSync(copies).length === 0 || undefined);
  await files
    .getByRole('button', { name: /^Restore/ })
    .first()
    .click();
  await expect.poll(() => dialog.getByLabel('Into path').inputValue()).toBe('/app');
  await dialog.getByLabel('Into path').fill('/app/settings');
  await dialog.getByRole('alert').getByText('it becomes /app/settings/settings').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Restore only this path' }).click();
  expect(await dialog.getByLabel('Subtree to restore').inputValue()).toBe('/app/settings');
  await dialog.getByRole('button', { name: 'Review changes' }).click();
  const plan = page.getByRole('dialog', { name: /^Restore \/app\/settings from the backup of / });
  await plan.getByRole('button', { name: 'Restore', exact: true }).click();
  await until('the value of the backup', async () =>
    (await writer.data('/app/settings')).text === 'timeout=30' ? true : undefined,
  );
  for (const list of [pagePaths.jobs('prod'), pagePaths.changes('prod'), pagePaths.audit('prod')]) {
    await page.goto(`${stage.console.url}${list}`);
    await page.locator('[data-change]').getByText('Restored backup').first().waitFor();
  }
  expect(faults).toEqual([]);
  await close();
});

test('the overview reports a failed backup until the next one succeeds', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'prod', 'backups'));
  renameSync(folder, `${folder}-away`);
  const panel = page.locator('section').filter({ has: page.getByRole('heading', { name: 'nightly' }) });
  await panel.getByRole('button', { name: 'Back up now' }).click();
  await panel.getByText(`The folder ${folder} does not exist; create it, or mount its disk.`).waitFor();
  await page.goto(pageUrl(stage.console.url, 'prod', 'overview'));
  await page.getByRole('button', { name: 'The backup nightly failed' }).click();
  await page.getByRole('link', { name: 'Open backups' }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const problemFigureIs = async (figure: 0 | 1): Promise<boolean> => {
    const metrics = await (await fetch(`${stage.console.url}/api/metrics`)).text();
    return metrics.includes(`zoodeck_backup_problem{cluster="prod",schedule="nightly"} ${figure}\n`);
  };
  expect(await problemFigureIs(1)).toBe(true);
  renameSync(`${folder}-away`, folder);
  await page.getByRole('link', { name: 'Open backups' }).click();
  await panel.getByRole('button', { name: 'Back up now' }).click();
  await until('a second file', () => (readdirSync(folder).length > 1 ? true : undefined));
  // The panel hides the problem while a backup runs, so its absence alone proves nothing.
  await until('no problem is left', async () => (await problemFigureIs(0)) || undefined);
  await panel.getByText('The backup nightly failed').waitFor({ state: 'detached' });
  expect(faults).toEqual([]);
  await close();
});

test('one click creates a first backup, and a new schedule uses the viewer’s time zone', async () => {
  const { page, faults, close } = await stage.open({ timezoneId: 'Asia/Tokyo' });
  await page.goto(pageUrl(stage.console.url, 'fresh', 'backups'));
  await page.getByRole('button', { name: 'Back up now' }).click();
  await page
    .getByRole('region', { name: 'Files of Whole tree' })
    .getByRole('link', { name: /^Download .*_fresh_all_/ })
    .first()
    .waitFor();
  await page.getByText('Manual', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Add schedule' }).click();
  expect(await page.getByRole('dialog').getByLabel('Time zone').inputValue()).toBe('Asia/Tokyo');
  const name = page.getByRole('dialog').getByLabel('Name', { exact: true });
  const subtrees = page.getByRole('dialog').getByLabel('Subtrees', { exact: true });
  await subtrees.fill('/app\n/cfg');
  expect(await name.inputValue()).toBe('/app, /cfg');
  await name.fill('Settings');
  await subtrees.fill('/cfg');
  expect(await name.inputValue()).toBe('Settings');
  expect(faults).toEqual([]);
  await close();
});
