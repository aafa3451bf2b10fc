import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { afterAll, onTestFinished, test } from 'vitest';
import { closePages, sharedBrowser } from '../support/browser';
import { startConsole } from '../support/console';
import { root, startMember } from '../support/member';
import { followTutorial } from './tutorial';

// `npm run docs:pictures` sets this variable.
const takesPictures = process.env.TUTORIAL_PICTURES === '1';
/** A picture waits for its charts to have a history, or for toasts to close. */
const pauseMs = (file: string) =>
  ({ 'roles.png': 90_000, 'watches.png': 15_000, 'charts.png': 30_000 })[file] ?? 1_500;

afterAll(closePages);

test.each([
  ['en', 300],
  ['zh-CN', 0],
] as const)('the tutorial works in %s with %i ms of delay', async (language, delayMs) => {
  const [running, own] = await Promise.all([startConsole({ ensemble: true }), startMember('apache')]);
  onTestFinished(async () => void (await Promise.all([running.stop(), own.stop()])));
  const onPicture = async (page: Page, file: string) => {
    const folder = path.join(root, 'docs/pictures', language);
    await mkdir(folder, { recursive: true });
    await page.mouse.move(0, 0);
    await sleep(pauseMs(file));
    const clip = { x: 0, y: 0, width: 1280, height: file === 'watches.png' ? 356 : 800 };
    await page.screenshot({ path: path.join(folder, file), clip });
  };
  const { url, serverPort } = running;
  const setup = { url, serverPort, ownEnsemble: own.address, language, delayMs };
  await followTutorial(await sharedBrowser(), takesPictures ? { ...setup, onPicture } : setup);
});
