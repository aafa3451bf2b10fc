import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { openPage } from '../support/browser';
import { runToEnd, type ChildOptions } from '../support/child';
import { root } from '../support/member';
import { TutorialText, type TutorialLanguage } from './tutorial-text';

/**
 * Follows docs/tutorial.md in a browser, with the labels and the command that it reads from that page.
 * It types key by key: in Firefox, Playwright’s `fill` assigns the value from a script, which React does not treat as input.
 */

export interface TutorialSetup {
  /** A console that has just started with the bundled ensemble. */
  readonly url: string;
  readonly serverPort: number;
  /** The connection string of the reader's own ensemble. */
  readonly ownEnsemble: string;
  readonly language: TutorialLanguage;
  /** The user of an installed package, who has `zkCli` on the PATH. */
  readonly user?: ChildOptions;
  /** Runs the tutorial's command, if a POSIX shell cannot. */
  readonly runCommand?: () => Promise<string>;
  /** Delays each request of the API, as a slow link does. */
  readonly delayMs?: number;
  /** Called where the tutorial has a picture, with its file name. */
  readonly onPicture?: (page: Page, file: string) => Promise<void>;
}

type Role = Parameters<Page['getByRole']>[0];

interface Reader {
  readonly page: Page;
  readonly setup: TutorialSetup;
  label(english: string): string;
  control(role: Role, english: string, within?: Locator): Locator;
  open(english: string): Promise<void>;
  picture(file: string): Promise<void>;
  runCommand(): Promise<string>;
}

const znode = '/zoodeck-sample/config/features.json';

async function connect({ page, setup, label, control, picture }: Reader): Promise<void> {
  await control('link', 'Add cluster', page.getByRole('main')).click();
  await control('textbox', 'Connection string').pressSequentially(setup.ownEnsemble);
  await control('button', 'Password, SSH, TLS and more').click();
  await control('textbox', 'Name').pressSequentially('Orders');
  await picture('connect.png');
  await control('button', 'Connect').click();
  await page.waitForURL('**/c/orders/tree**');
  await page.getByRole('banner').getByRole('button', { name: 'Orders' }).click();
  await page.getByText(label('Bundled ensemble'), { exact: true }).click();
  await page.waitForURL('**/c/local**');
  await page
    .getByRole('banner')
    .getByRole('button', { name: label('Bundled ensemble') })
    .waitFor();
}

async function save({ page, control }: Reader): Promise<void> {
  await control('button', 'Review and save').click();
  await control('button', 'Save', page.getByRole('dialog')).click();
  await control('button', 'Review and save').waitFor({ state: 'detached' });
  await control('button', 'Save').waitFor({ state: 'detached' });
}

async function edit(reader: Reader): Promise<void> {
  const { page, control, open, picture } = reader;
  await open('Tree');
  await control('searchbox', 'Find a name or /path').pressSequentially(znode);
  await page.keyboard.press('Enter');
  await control('button', 'Edit', page.getByRole('region', { name: znode, exact: true })).click();
  const editor = page.locator('.cm-content:focus');
  await editor.locator('.cm-line', { hasText: '"retries"' }).click();
  for (const key of ['End', 'ArrowLeft', 'Backspace', '5']) await page.keyboard.press(key);
  await editor.getByText('"retries": 5,').waitFor();
  await picture('editor.png');
  await save(reader);
}

async function watch({ page, label, control, open, picture, runCommand }: Reader): Promise<void> {
  await control('button', 'Watch').click();
  await control('menuitemradio', 'Value').click();
  await open('Watches');
  // Until the console has read the znode, the line below the path begins with "Starting".
  await page
    .getByRole('main')
    .getByText(new RegExp(`^${label('Value')}$`))
    .waitFor();
  await runCommand();
  await page
    .getByRole('main')
    .getByRole('listitem')
    .filter({ hasText: /darkMode.*true.*false/ })
    .waitFor();
  await picture('watches.png');
}

async function protect(reader: Reader): Promise<void> {
  const { page, label, control, open, picture, runCommand } = reader;
  await open('Tree');
  await control('tab', 'ACL').click();
  await page.getByRole('checkbox', { name: label('Write') }).click();
  await control('button', 'Review and save').waitFor();
  await picture('acl.png');
  await save(reader);
  await assert.rejects(runCommand(), /Insufficient permission/);
}

async function stopLeader({ page, label, control, open, picture }: Reader): Promise<void> {
  await open('Overview');
  await control('button', 'Open the guide').click();
  const guide = page.getByRole('complementary');
  await guide.getByRole('button', { name: label('Stop the leader') }).click();
  await control('button', 'Stop the leader', guide).click();
  await guide
    .getByRole('log')
    .getByText(/follows the new leader|跟随新的 Leader/)
    .waitFor();
  await control('button', 'Close the guide').click();
  await open('Metrics');
  await page.locator('.recharts-surface').first().waitFor();
  await picture('charts.png');
}

async function undo({ page, label, control, open, picture, runCommand }: Reader): Promise<void> {
  await open('Changes');
  await control('button', 'This console').click();
  await page.getByRole('row').getByText(label('Everyone lost Write')).click();
  const button = control('button', 'Undo change', page.getByRole('dialog'));
  await button.waitFor();
  await picture('undo.png');
  const undone = page.waitForResponse(/\/undo$/);
  await button.click();
  assert.ok((await undone).ok());
  await runCommand();
}

export async function followTutorial(browser: Browser, setup: TutorialSetup): Promise<void> {
  const text = new TutorialText(setup.language);
  // Requests fail while the leader is stopped.
  const { page, faults, close } = await openPage(browser, { locale: setup.language }, [/status of 50[234]/]);
  const zkCli = setup.user === undefined ? path.join(root, 'server/bin/zkCli') : 'zkCli';
  const command = `"$0" ${text.command.replace(':2181', `:${setup.serverPort}`)}`;
  const reader: Reader = {
    page,
    setup,
    label: (english) => text.label(english),
    control: (role, english, within) =>
      (within ?? page).getByRole(role, { name: text.label(english), exact: true }),
    open: async (english) => {
      const link = reader.control('link', english, page.getByRole('navigation').first());
      // A click on the current page resets it, which would undo the next step if the answer came late.
      if ((await link.getAttribute('aria-current')) !== 'page') await link.click();
      await page.getByRole('heading', { level: 1, name: text.label(english) }).waitFor();
    },
    picture: async (file) => {
      assert.ok(text.unused.delete(file), `The tutorial has no picture ${file}`);
      await setup.onPicture?.(page, file);
    },
    runCommand: setup.runCommand ?? (() => runToEnd('sh', ['-c', command, zkCli], setup.user)),
  };
  if (setup.delayMs)
    await page.route(
      /\/api\/(?!.*\/events)/,
      (route) => void setTimeout(() => void route.continue().catch(() => undefined), setup.delayMs),
    );
  await page.goto(setup.url);
  await reader.control('button', 'Start the sample').click();
  await reader.control('button', 'Open the guide').waitFor();
  await page.getByRole('main').getByText(reader.label('Healthy'), { exact: true }).first().waitFor();
  await reader.picture('roles.png');
  for (const step of [connect, edit, watch, protect, stopLeader, undo]) await step(reader);
  assert.deepEqual([...text.unused, ...faults], []);
  await close();
}
