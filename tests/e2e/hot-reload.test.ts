import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openPage, sharedBrowser } from '../support/browser';
import { runToEnd } from '../support/child';
import { startConsole } from '../support/console';
import { projectFiles, root } from '../support/project-files.ts';
import { removeDir, tempDir } from '../support/temp';

/** `npm run dev`, in a copy of the checkout whose sources the test edits. */

/** Next compiles each page and route at its first request. */
const compiling = { timeout: 600_000 };

async function copyCheckout(): Promise<string> {
  const folder = await tempDir('hot-reload');
  onTestFinished(() => removeDir(folder));
  for (const file of projectFiles().filter((name) => !/^(tests|docs)\//.test(name)))
    cpSync(path.join(root, file), path.join(folder, file));
  // Turbopack follows no symbolic link out of the project. Hard links work only within one file system.
  const modules = [path.join(root, 'node_modules'), folder];
  await runToEnd('cp', ['-al', ...modules]).catch(() => runToEnd('cp', ['-a', ...modules]));
  return folder;
}

test('an edited text or component appears in the open page, without a reload', async () => {
  const checkout = await copyCheckout();
  const edit = (file: string, before: string, after: string): void => {
    const text = readFileSync(path.join(checkout, file), 'utf8');
    expect(text).toContain(before);
    writeFileSync(path.join(checkout, file), text.replace(before, after));
  };
  const running = await startConsole({ checkout, isDev: true });
  onTestFinished(running.stop);
  const { page, faults, close } = await openPage(await sharedBrowser());
  onTestFinished(close);
  await page.goto(`${running.url}/c/local/tree?path=/zookeeper`, compiling);
  await page.getByRole('treeitem', { selected: true }).getByText('zookeeper').waitFor(compiling);
  // A reload would lose this mark.
  await page.evaluate(() => void Object.assign(window, { isSamePage: true }));

  edit('lib/i18n/en/frame.ts', "overview: 'Overview'", "overview: 'Edited once'");
  await page.getByRole('link', { name: 'Edited once' }).waitFor(compiling);
  edit('components/layout/frame.tsx', 'id="content"', 'id="content" data-edited');
  await page.locator('main[data-edited]').waitFor(compiling);
  edit('lib/i18n/en/frame.ts', 'Edited once', 'Edited twice');
  await page.getByRole('link', { name: 'Edited twice' }).waitFor(compiling);

  expect(await page.evaluate(() => 'isSamePage' in window)).toBe(true);
  expect(faults).toEqual([]);
});
