import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { cacheFolder } from '../support/releases.ts';
import { removeDir } from '../support/temp';

/** Returns a built checkout of an earlier commit. It is kept in the user's cache folder, because building takes minutes. */
export async function builtCheckout(commit: string): Promise<string> {
  const hash = (await runToEnd('git', ['rev-parse', `${commit}^{commit}`], { cwd: root })).trim();
  const checkout = path.join(cacheFolder, `zoodeck-checkout-${hash}`);
  const mark = path.join(checkout, '.git', 'built');
  if (existsSync(mark)) return checkout;
  await removeDir(checkout);
  await runToEnd('git', ['clone', '--quiet', '--no-checkout', root, checkout]);
  const options = { cwd: checkout, timeoutMs: 900_000 };
  await runToEnd('git', ['checkout', '--quiet', hash], options);
  await runToEnd('npm', ['ci', '--ignore-scripts'], options);
  await runToEnd('npm', ['run', 'build'], options);
  await writeFile(mark, '');
  return checkout;
}
