import type { Page } from 'playwright-core';
import { afterAll, onTestFinished, test } from 'vitest';
import { closePages, sharedBrowser } from '../support/browser';
import { startConsole } from '../support/console';
import { startMember } from '../support/member';
import { savePicture, takesPictures } from './pictures';
import { followTutorial } from './tutorial';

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
  const onPicture = (page: Page, file: string) =>
    savePicture(page, `${language}/${file}`, pauseMs(file), file === 'watches.png' ? 356 : 800);
  const { url, serverPort } = running;
  const setup = { url, serverPort, ownEnsemble: own.address, language, delayMs };
  await followTutorial(await sharedBrowser(), takesPictures ? { ...setup, onPicture } : setup);
});
