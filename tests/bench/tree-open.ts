import { apiUrl } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser, openPage } from '../support/browser';
import { startChild } from '../support/child';
import { root } from '../support/member';
import { freePort } from '../support/ports';
import { until } from '../support/wait';

/** Returns the milliseconds from `zoodeck open` until Chromium shows the tree. */
export async function openSnapshotMs(file: string): Promise<number> {
  const [browser, port] = await Promise.all([launchBrowser(), freePort()]);
  const { page } = await openPage(browser);
  const url = `http://127.0.0.1:${port}`;
  const began = performance.now();
  const args = ['lib/launch/start.mjs', 'open', file, '--port', String(port)];
  const child = startChild(process.execPath, args, { cwd: root });
  try {
    const answers = async () => {
      const reply = await fetch(
        url + apiUrl('GET clusters/[cluster]/node', { cluster: 'snapshot', query: { path: '/m' } }),
      );
      return (reply.ok && reply.headers.get('content-type')?.includes('json')) || undefined;
    };
    await until('the snapshot is open', answers, 600_000, 100);
    await page.goto(url + pagePaths.tree('snapshot', '/m'));
    await page.getByRole('treeitem').filter({ hasText: /^m/ }).first().waitFor();
    return performance.now() - began;
  } finally {
    await browser.close();
    await child.stop(20_000);
  }
}
