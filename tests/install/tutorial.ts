import path from 'node:path';
import { onTestFinished } from 'vitest';
import { followTutorial } from '../e2e/tutorial';
import { launchBrowser } from '../support/browser';
import { startChild, type ChildOptions } from '../support/child';
import { ensemblePorts, freePort } from '../support/ports';
import { until } from '../support/wait';

/** Starts the installed `zoodeck` with new data, and follows the tutorial. `ownEnsemble` is the one that the reader connects. */
export async function followTutorialAs(user: ChildOptions, ownEnsemble: string): Promise<void> {
  const port = await freePort();
  const serverPort = await ensemblePorts();
  const zoodeck = startChild(
    'zoodeck',
    [
      '--data',
      path.join(user.env!.HOME!, 'tutorial'),
      '--port',
      String(port),
      '--server-port',
      String(serverPort),
    ],
    user,
  );
  onTestFinished(async () => void (await zoodeck.stop(20_000)));
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  await until('zoodeck serves', () => {
    if (!zoodeck.running()) throw new Error(zoodeck.output());
    return zoodeck.output().includes('Press Ctrl-C to stop.') || undefined;
  });
  await followTutorial(browser, {
    url: `http://127.0.0.1:${port}`,
    serverPort,
    ownEnsemble,
    language: 'en',
    user,
  });
}
