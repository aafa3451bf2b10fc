import { onTestFinished, test } from 'vitest';
import { startConsole } from '../support/console';
import { launchFirefox } from '../support/firefox';
import { startMember } from '../support/member';
import { followTutorial } from './tutorial';

test('the tutorial works in Firefox', async () => {
  const [running, own] = await Promise.all([startConsole({ ensemble: true }), startMember('apache')]);
  onTestFinished(async () => void (await Promise.all([running.stop(), own.stop()])));
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  const { url, serverPort } = running;
  await followTutorial(browser, { url, serverPort, ownEnsemble: own.address, language: 'en' });
});
